<configuration>
  <include resource="io/github/raftns/rpc/log/message.xml"/>
  <!-- stdout belongs to the command's answer -->
  <appender name="STDERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%level %logger{0}: ${MESSAGE}</pattern>
    </encoder>
  </appender>
  <!-- A command reports what matters of these logs in its own words. -->
  <logger name="io.github.raftns.client.NameServerClient" level="ERROR"/>
  <logger name="io.github.raftns.rpc.client.ClientChannel" level="ERROR"/>
  <!-- Netty warns on a host that has only loopback, though it needs a MAC address only to name channels. -->
  <logger name="io.netty.util.internal.MacAddressUtil" level="ERROR"/>
  <root level="WARN">
    <appender-ref ref="STDERR"/>
  </root>
</configuration>
