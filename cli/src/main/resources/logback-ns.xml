<configuration>
  <!-- stdout belongs to the command's answer -->
  <appender name="STDERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%level %logger{0}: %replace(%msg){'[\p{Cc}\p{Cf}\p{Zl}\p{Zp}&amp;&amp;[^\t]]', '?'}%n</pattern>
    </encoder>
  </appender>
  <!-- what lasts (ns proxy) says when -->
  <appender name="SERVICE" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{yyyy-MM-dd HH:mm:ss.SSS} %level %logger{0}: %replace(%msg){'[\p{Cc}\p{Cf}\p{Zl}\p{Zp}&amp;&amp;[^\t]]', '?'}%n</pattern>
    </encoder>
  </appender>
  <logger name="io.github.raftns.client.NameServerClient" level="${raftns.ns.clientLogLevel:-ERROR}" additivity="false">
    <appender-ref ref="SERVICE"/>
  </logger>
  <logger name="io.github.raftns.client.proxy" level="INFO" additivity="false">
    <appender-ref ref="SERVICE"/>
  </logger>
  <logger name="io.github.raftns.rpc.server" level="WARN" additivity="false">
    <appender-ref ref="SERVICE"/>
  </logger>
  <root level="WARN">
    <appender-ref ref="STDERR"/>
  </root>
</configuration>
