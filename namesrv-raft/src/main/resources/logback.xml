<?xml version="1.0" encoding="UTF-8"?>
<!-- A node logs to standard output, or to files if raft.logDir is set. Another setup: -Dlogback.configurationFile=... -->
<configuration>
  <include resource="io/github/raftns/rpc/log/message.xml"/>
  <variable name="LINE" value="%d{yyyy-MM-dd HH:mm:ss.SSS} %-5level [%thread] %logger{24} ${MESSAGE}"/>
  <include resource="logback-${raftns.log.target:-stdout}.xml"/>
  <turboFilter class="io.github.raftns.namesrv.node.UnreachablePeerFilter"/>
  <logger name="io.github.raftns" level="INFO"/>
  <logger name="com.alipay.sofa.jraft" level="WARN"/>
  <!-- it warns of every node that has joined and has no snapshot yet -->
  <logger name="com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotStorage" level="ERROR"/>
  <!-- bolt, under JRaft: a stack trace for each try to reach a node that is down; what matters of it JRaft says itself -->
  <logger name="com.alipay.sofa.common.log" level="OFF"/>
  <logger name="com.alipay.remoting" level="OFF"/>
  <root level="WARN"/>
</configuration>
