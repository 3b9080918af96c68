<?xml version="1.0" encoding="UTF-8"?>
<!-- Defines MESSAGE, the end of every Logback pattern. Text from a request can neither end a line nor steer a terminal. -->
<included>
  <!-- An exception's message may quote a request. Its lines are indented, so that none can pass for a log line. -->
  <variable name="TRACE" value="%replace(%replace(%ex){'[\p{Cc}\p{Cf}\p{Zl}\p{Zp}&amp;&amp;[^\t\n]]', '?'}){'(?m)^(?=[^\t])', '&#9;'}%nopex"/>
  <variable name="MESSAGE" value="%replace(%msg){'[\p{Cc}\p{Cf}\p{Zl}\p{Zp}&amp;&amp;[^\t]]', '?'}%n${TRACE}"/>
</included>
