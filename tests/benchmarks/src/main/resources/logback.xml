<configuration>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{20} %msg%n</pattern>
    </encoder>
  </appender>
  <!-- Reports each attempt while the broker starts. -->
  <logger name="org.apache.kafka.clients.NetworkClient" level="error"/>
  <root level="warn">
    <appender-ref ref="console"/>
  </root>
</configuration>
