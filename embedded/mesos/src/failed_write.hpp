// SPDX-License-Identifier: GPL-3.0-or-later
// Ends a replica at its first failed write. Mesos only logs the error, and writes again when the disk has room. But at the
// next start, LevelDB silently drops all records after the torn one, although the replica has acknowledged them.
#pragma once
#include <ctime>
#include <string_view>
#include <unistd.h>

namespace google {
class LogSink {
 public:
  virtual ~LogSink();
  virtual void send(int, const char*, const char*, int, const tm*, const char*, size_t, int microseconds) = 0;
  virtual void send(int, const char*, const char*, int, const tm*, const char*, size_t) = 0;
  virtual void WaitTillSent();
};
void AddLogSink(LogSink*);
}

class FailedWriteSink : public google::LogSink {
  void send(int severity, const char* path, const char* file, int line, const tm* time, const char* text, size_t length,
            int) override {
    send(severity, path, file, line, time, text, length);
  }

  // glog has printed the message already.
  void send(int, const char*, const char* file, int, const tm*, const char* text, size_t length) override {
    constexpr std::string_view FAILED = "Error writing to log: ";
    if (std::string_view(text, length).substr(0, FAILED.size()) == FAILED && std::string_view(file) == "replica.cpp")
      _exit(1);
  }
};

inline void exitOnFailedWrite() {
  [[maybe_unused]] static const bool added = (google::AddLogSink(new FailedWriteSink), true);
}
