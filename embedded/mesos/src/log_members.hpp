// SPDX-License-Identifier: GPL-3.0-or-later
// Drops the replicated log's messages unless a member has sent them. README.md ("The members of the log") has both formats.
// In any doubt it drops nothing, because a member that is left out can cost the quorum.
#pragma once
#include "base.hpp"
#include <arpa/inet.h>
#include <fstream>
#include <mutex>
#include <netdb.h>
#include <sstream>
#include <thread>

namespace process {
std::ostream& operator<<(std::ostream&, const UPID&);
UPID logging();  // a process that every program has
struct MessageEvent { void* vtable; String name; UPID from; };
class Filter { public: bool filter(const UPID&, Event*); };
void filter(Filter*);
}

// A process::Filter, of which the library has no vtable.
class LogMembers {
 public:
  LogMembers(const String& path, const String& statePath) : path(path), statePath(statePath) {}

  void install() {
    refresh();
    // Every event of the master waits for the filter, so the filter itself must wait for no file and no name server.
    std::thread([this] {
      while (true) {
        std::this_thread::sleep_for(std::chrono::seconds(2));
        refresh();
      }
    }).detach();
    process::filter(reinterpret_cast<process::Filter*>(this));
  }

 private:
  using Addresses = std::set<String>;
  // A master keeps its address until it restarts, whatever its name resolves to by then.
  struct Member { Addresses current, former; };
  using Members = std::map<String, Member>;

  const String path, statePath, own = addressOf(process::logging());
  String reported;
  std::mutex mutex;  // for the next three
  Members members;
  bool filters = false;
  bool warned = false;

  // The order of the virtual functions is the library's.
  virtual ~LogMembers() {}
  virtual bool dropsMessage(const process::UPID&, const process::MessageEvent& message) {
    return message.name.starts_with("mesos.internal.log.") && !admits(addressOf(message.from));
  }
  virtual bool dropsDispatch() { return false; }
  virtual bool dropsHttp() { return false; }
  virtual bool dropsExited() { return false; }
  virtual bool dropsEvent(const process::UPID& receiver, process::Event* event) {
    return reinterpret_cast<process::Filter*>(this)->filter(receiver, event);
  }

  static String addressOf(const process::UPID& pid) {  // of NAME@ADDRESS:PORT
    std::ostringstream out;
    out << pid;
    const String text = out.str();
    const size_t start = text.rfind('@') + 1;
    return text.substr(start, text.rfind(':') - start);
  }

  static void warn(const String& text) { google::LogMessage("log_members.hpp", __LINE__, 1).stream() << text; }

  static bool resolve(const String& name, Addresses& addresses) {
    addrinfo wanted{}, *found;
    wanted.ai_family = AF_INET;
    if (name == "?" || getaddrinfo(name.c_str(), nullptr, &wanted, &found)) return false;
    for (addrinfo* item = found; item; item = item->ai_next) {
      char text[INET_ADDRSTRLEN];
      addresses.insert(inet_ntop(AF_INET, &reinterpret_cast<sockaddr_in*>(item->ai_addr)->sin_addr, text, sizeof text));
    }
    freeaddrinfo(found);
    return true;
  }

  bool admits(const String& sender) {
    const std::lock_guard lock(mutex);
    bool admitted = !filters;
    for (auto& [name, member] : members) {
      if (member.current.contains(sender)) member.former.clear();
      admitted = admitted || member.current.contains(sender) || member.former.contains(sender);
    }
    if (!admitted && !warned) warn("Dropping the log's messages from " + sender + ", which is not in " + path);
    warned = warned || !admitted;
    return admitted;
  }

  // Returns why the members are not known, or "".
  String read(Members& found) const {
    std::ifstream file(path);
    for (String line; std::getline(file, line);) {
      if (line == ".") return "";
      std::istringstream words(line);
      String name, word;
      while (words >> word) {
        if (name.empty()) name = word;
        if (!resolve(word, found[name].current)) return "the address of " + name + " is unknown";
      }
    }
    return path + " is missing or incomplete";
  }

  // Returns the addresses of all members.
  Addresses replace(Members& found) {
    Addresses all;
    for (auto& [name, member] : found) {
      member.former = members[name].former;
      for (const String& address : members[name].current)
        if (!member.current.contains(address)) member.former.insert(address);
      all.insert(member.current.begin(), member.current.end());
      all.insert(member.former.begin(), member.former.end());
    }
    members = found;
    return all;
  }

  void refresh() {
    Members found;
    String doubt = read(found), state = "address " + own + "\n";
    {
      const std::lock_guard lock(mutex);
      const Addresses all = doubt.empty() ? replace(found) : Addresses();
      if (doubt.empty() && !all.contains(own)) doubt = "this master's address " + own + " belongs to no member";
      filters = doubt.empty();
      warned = false;
      state += filters ? "admits" : "open " + doubt;
      for (const String& address : filters ? all : Addresses()) state += " " + address;
    }
    if (state == reported) return;
    reported = state;
    if (!doubt.empty()) warn("The log accepts messages from anybody, because " + doubt);
    if (statePath.empty()) return;
    std::ofstream(statePath + ".new") << state << "\n";
    rename((statePath + ".new").c_str(), statePath.c_str());
  }
};

inline void admitOnlyLogMembers() {
  const char *path = getenv("REPLICATED_LOG_MEMBERS"), *state = getenv("REPLICATED_LOG_STATE");
  if (path && *path) (new LogMembers(path, state ? state : ""))->install();
}
