<!-- Faults only, on standard error. PILEUS_LOG=debug tells more. -->
<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <appender name="stderr" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{HH:mm:ss} %-5level %logger{0}: %replace(%msg%n%ex{short}){'[\x00-\x08\x0b\x0c\x0e-\x1f\x7f-\x9f]', '?'}%nopex</pattern>
    </encoder>
  </appender>
  <logger name="dev.pileus" level="${PILEUS_LOG:-error}"/>
  <root level="error">
    <appender-ref ref="stderr"/>
  </root>
</configuration>
