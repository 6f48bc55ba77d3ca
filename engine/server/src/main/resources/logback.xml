<configuration>
  <turboFilter class="dev.pileus.server.http.HangUpFilter"/>
  <appender name="stderr" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level %replace(%msg){'[\x00-\x08\x0a-\x1f\x7f-\x9f]+', ' / '} [%logger{0}]%n%replace(%ex{12}){'[\x00-\x08\x0b\x0c\x0e-\x1f\x7f-\x9f]', '?'}%nopex</pattern>
    </encoder>
  </appender>
  <!-- whoever starts or runs it says in the end what a fault of Ratis means -->
  <appender name="ratis" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level %replace(%msg){'[\x00-\x08\x0a-\x1f\x7f-\x9f]+', ' / '} [%logger{0}]%n%nopexception</pattern>
    </encoder>
  </appender>
  <logger name="dev.pileus" level="INFO"/>
  <!-- calls a member that is gone a warning with a trace, again and again; the members' table tells it once -->
  <logger name="org.apache.ratis" level="ERROR" additivity="false">
    <appender-ref ref="ratis"/>
  </logger>
  <logger name="org.apache.ratis.server.RaftServer$Division" level="OFF"/>
  <root level="WARN">
    <appender-ref ref="stderr"/>
  </root>
</configuration>
