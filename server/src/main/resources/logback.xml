<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <turboFilter class="io.tidemark.server.AbsentPeerFilter"/>

  <!-- Control and text-direction characters are replaced, so that untrusted input can't affect a terminal.
       The request id, if any, follows the message. -->
  <property name="line" value="%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX, UTC} %-5level [%thread] %logger{36} - %replace(%replace(%msg){'\s*\R\s*', ' | '}){'[\x00-\x1F\x7F-\x9F\u202A-\u202E\u2066-\u2069]', '?'}%replace( request=%X{request_id} traceparent=%X{traceparent}){' (request|traceparent)=(?= |$)', ''}%replace(%replace( %ex){'\s*\R\s*', ' | '}){'[\x00-\x1F\x7F-\x9F\u202A-\u202E\u2066-\u2069]', '?'}%nopex%n"/>

  <!-- Standard output carries data only. An event is one line, also with a stack trace. -->
  <appender name="stderr" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>${line}</pattern>
    </encoder>
  </appender>

  <!-- The JSON variant. Only one of the two appenders is instantiated. -->
  <appender name="stderr-json" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder class="io.tidemark.server.JsonLines"/>
  </appender>

  <!-- Used by the server, which must not block on a slow reader. Events are dropped when the queue is full. -->
  <appender name="queue" class="ch.qos.logback.classic.AsyncAppender">
    <queueSize>4096</queueSize>
    <discardingThreshold>0</discardingThreshold>
    <neverBlock>true</neverBlock>
    <maxFlushTime>2000</maxFlushTime>
    <appender-ref ref="stderr${tidemark.log.format:-}"/>
  </appender>

  <!-- The most recent log lines, for GET /v1/cluster/debug/log. -->
  <appender name="tail" class="io.tidemark.server.LogTail">
    <encoder>
      <pattern>${line}</pattern>
    </encoder>
  </appender>

  <!-- The routine messages of these libraries are of no use to an operator. -->
  <logger name="org.apache.ratis" level="${tidemark.log.level.libraries:-WARN}"/>
  <logger name="org.lmdbjava" level="${tidemark.log.level.libraries:-WARN}"/>
  <logger name="io.micronaut" level="${tidemark.log.level.libraries:-WARN}"/>
  <!-- The server reports a port conflict itself. -->
  <logger name="io.micronaut.http.server.netty.NettyHttpServer" level="OFF"/>
  <logger name="io.netty" level="${tidemark.log.level.libraries:-WARN}"/>
  <!-- A client that doesn't use TLS or doesn't trust the certificate gets its own error. -->
  <logger name="io.netty.handler.ssl.ApplicationProtocolNegotiationHandler" level="${tidemark.log.level.libraries:-ERROR}"/>
  <!-- 'tidemark ship' reports Kafka errors itself, once each. -->
  <logger name="org.apache.kafka" level="${tidemark.log.level.libraries:-OFF}"/>
  <!-- One line per request, enabled by the server's log-requests option. -->
  <logger name="io.tidemark.http.access" level="${tidemark.log.requests:-INHERITED}"/>
  <logger name="reactor" level="${tidemark.log.level.libraries:-WARN}"/>

  <root level="${tidemark.log.level:-WARN}">
    <appender-ref ref="${tidemark.log.appender:-stderr}"/>
    <appender-ref ref="tail"/>
  </root>
</configuration>
