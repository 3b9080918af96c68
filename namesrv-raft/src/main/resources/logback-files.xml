<?xml version="1.0" encoding="UTF-8"?>
<!-- Included by logback.xml if raft.logDir is set. The class LogFiles sets the properties. -->
<included>
  <appender name="FILES" class="ch.qos.logback.core.rolling.RollingFileAppender">
    <file>${raftns.log.file}</file>
    <rollingPolicy class="ch.qos.logback.core.rolling.FixedWindowRollingPolicy">
      <fileNamePattern>${raftns.log.file}.%i</fileNamePattern>
      <maxIndex>${raftns.log.rotatedFiles}</maxIndex>
    </rollingPolicy>
    <triggeringPolicy class="ch.qos.logback.core.rolling.SizeBasedTriggeringPolicy">
      <maxFileSize>${raftns.log.fileBytes}</maxFileSize>
      <!-- By default the size is checked once a minute. -->
      <checkIncrement>0</checkIncrement>
    </triggeringPolicy>
    <encoder>
      <pattern>${LINE}</pattern>
      <charset>UTF-8</charset>
    </encoder>
  </appender>
  <appender name="QUEUE" class="io.github.raftns.rpc.log.NonBlockingAppender">
    <appender-ref ref="FILES"/>
  </appender>
  <root>
    <appender-ref ref="QUEUE"/>
  </root>
</included>
