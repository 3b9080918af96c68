<?xml version="1.0" encoding="UTF-8"?>
<!-- One stream, standard output: who starts a node decides where it goes. Another file: -Dlogback.configurationFile=... -->
<configuration>
  <appender name="STDOUT" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{yyyy-MM-dd HH:mm:ss.SSS} %-5level [%thread] %logger{24} %replace(%msg){'[\p{Cc}\p{Cf}\p{Zl}\p{Zp}&amp;&amp;[^\t]]', '?'}%n</pattern>
    </encoder>
  </appender>
  <logger name="io.github.raftns" level="INFO"/>
  <logger name="com.alipay.sofa.jraft" level="WARN"/>
  <!-- it warns of every node that has joined and has no snapshot yet -->
  <logger name="com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotStorage" level="ERROR"/>
  <!-- bolt, under JRaft: a stack trace for each try to reach a node that is down; what matters of it JRaft says itself -->
  <logger name="com.alipay.sofa.common.log" level="OFF"/>
  <logger name="com.alipay.remoting" level="OFF"/>
  <root level="WARN">
    <appender-ref ref="STDOUT"/>
  </root>
</configuration>
