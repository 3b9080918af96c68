<!-- Prints the agent's lines, which the lab reads, and writes the proxy's own to a file. -->
<configuration>
  <appender name="console" class="org.apache.rocketmq.logging.ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>%d %msg%n</pattern></encoder>
  </appender>
  <appender name="file" class="org.apache.rocketmq.logging.ch.qos.logback.core.FileAppender">
    <file>${user.home}/proxy.log</file>
    <encoder><pattern>%d %level %logger - %msg%n</pattern></encoder>
  </appender>
  <logger name="io.github.raftns.agent" level="INFO"><appender-ref ref="console"/></logger>
  <root level="WARN"><appender-ref ref="file"/></root>
</configuration>
