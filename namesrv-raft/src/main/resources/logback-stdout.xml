<?xml version="1.0" encoding="UTF-8"?>
<!-- Included by logback.xml unless raft.logDir is set. -->
<included>
  <appender name="STDOUT" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>${LINE}</pattern>
    </encoder>
  </appender>
  <root>
    <appender-ref ref="STDOUT"/>
  </root>
</included>
