---
# If some of these are written otherwise, ZooKeeper does not start. For others it takes the default, and says nothing.
zookeeper:
  boolean:
    [
      admin.enableServer, audit.enable, clientTcpKeepAlive, enforceQuota, extendedTypesEnabled, localSessionsEnabled, localSessionsUpgradingEnabled,
      multiAddress.enabled, multiAddress.reachabilityCheckEnabled, portUnification, quorum.auth.enableSasl, quorum.auth.learnerRequireSasl,
      quorum.auth.serverRequireSasl, quorumListenOnAllIPs, reconfigEnabled, snapshot.trust.empty, sslQuorum, sslQuorumReloadCertFiles,
      standaloneEnabled, syncEnabled, tcpKeepAlive,
    ]
  integer:
    [
      admin.idleTimeout, admin.serverPort, autopurge.purgeInterval, autopurge.snapRetainCount, clientPortListenBacklog, commitLogCount,
      connectToLearnerMasterLimit, fsync.warningthresholdms, globalOutstandingLimit, maxClientCnxns, maxCnxns, maxSessionTimeout, minSessionTimeout,
      initLimit, syncLimit, tickTime,
      observerMasterPort, preAllocSize, quorum.cnxn.threads.size, secureClientPort, snapCount, snapSizeLimitInKb, txnLogSizeLimitInKb,
    ]
  yes_or_no: [forceSync, leaderServes, skipACL]
