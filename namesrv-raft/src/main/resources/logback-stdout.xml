<?xml version="1.0" encoding="UTF-8"?>
<!-- Included by logback.xml unless raft.logDir is set. -->
<included>
  <appender name="STDOUT" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>${LINE}</pattern>
    </encoder>
  </appender>
  <appender name="QUEUE" class="io.github.raftns.rpc.log.NonBlockingAppender">
    <appender-ref ref="STDOUT"/>
  </appender>
  <root>
    <appender-ref ref="QUEUE"/>
  </root>
</included>
