<!-- The log of ns proxy, which must go on serving while nobody reads its output. -->
<configuration>
  <include resource="io/github/raftns/rpc/log/message.xml"/>
  <appender name="STDERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{yyyy-MM-dd HH:mm:ss.SSS} %level %logger{0}: ${MESSAGE}</pattern>
    </encoder>
  </appender>
  <appender name="QUEUE" class="io.github.raftns.rpc.log.NonBlockingAppender">
    <appender-ref ref="STDERR"/>
  </appender>
  <logger name="io.github.raftns.client.NameServerClient" level="INFO"/>
  <logger name="io.github.raftns.client.proxy" level="INFO"/>
  <!-- Netty warns on a host that has only loopback, though it needs a MAC address only to name channels. -->
  <logger name="io.netty.util.internal.MacAddressUtil" level="ERROR"/>
  <root level="WARN">
    <appender-ref ref="QUEUE"/>
  </root>
</configuration>
