<configuration>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{20} [%mdc] %msg%n</pattern>
    </encoder>
  </appender>
  <!-- An OpenAPI document is more than a schema. -->
  <logger name="com.networknt.schema" level="ERROR"/>
  <root level="WARN">
    <appender-ref ref="console"/>
  </root>
</configuration>
