<!-- Errors go to standard error. LogFileAppender adds the log file, which also gets warnings. PILEUS_LOG=debug tells more. -->
<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <appender name="stderr" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <filter class="ch.qos.logback.classic.filter.ThresholdFilter">
      <level>${PILEUS_LOG:-error}</level>
    </filter>
    <encoder>
      <pattern>%d{HH:mm:ss} %-5level %logger{0}: %replace(%msg%n%ex{short}){'[\x00-\x08\x0b\x0c\x0e-\x1f\x7f-\x9f]', '?'}%nopex</pattern>
    </encoder>
  </appender>
  <logger name="dev.pileus" level="${PILEUS_LOG:-warn}"/>
  <root level="error">
    <appender-ref ref="stderr"/>
  </root>
</configuration>
