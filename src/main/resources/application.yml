server:
  port: 8080
  shutdown: graceful
  tomcat:
    remoteip:
      # Tomcat would believe the X-Forwarded headers of any private address
      internal-proxies: 127.0.0.0/8, ::1/128
    threads:
      # more than ordinary requests and waiting logins may take, so that power reports, aborts and answers find one
      max: 320
    max-http-form-post-size: 1MB
    # a form may have a tick for each of many hosts
    max-parameter-count: 10000
    # an idle processor keeps its buffers
    processor-cache: 8
    # a client that sends its whole body before it listens still gets the 413; what is skipped costs no memory
    max-swallow-size: 512MB
  servlet:
    session:
      cookie:
        same-site: lax

spring:
  application:
    name: quiesce
  autoconfigure:
    # Quiesce uses neither. They slow the start, and observing a periodic task costs more than running it.
    exclude:
      - org.springframework.boot.micrometer.observation.autoconfigure.ScheduledTasksObservationAutoConfiguration
      - org.springframework.boot.persistence.autoconfigure.PersistenceExceptionTranslationAutoConfiguration
  http:
    converters:
      preferred-json-mapper: jackson2
  main:
    banner-mode: "off"
  servlet:
    multipart:
      # only Camunda takes uploads, and it reads them itself
      enabled: false
  lifecycle:
    timeout-per-shutdown-phase: 20s
  datasource:
    # the application closes the database itself, after everything that writes to it
    # async: an interrupt of a thread that reads or writes must not close the file, as it does with H2's default
    url: jdbc:h2:async:./data/quiesce;DB_CLOSE_ON_EXIT=FALSE
    username: sa
    password: ""
    hikari:
      # the engine's 8 threads, our own steps' short transactions and the pages
      maximum-pool-size: 24
      exception-override-class-name: io.quiesce.core.database.ClosedDatabase
  task:
    scheduling:
      pool:
        # a watched folder whose server has fallen silent must not keep leases from being looked after
        size: 2
  flyway:
    # the engine makes its tables in the same schema, and may come first
    baseline-on-migrate: true
    baseline-version: "0"

quiesce:
  audit:
    # systemd sets this variable for the service of the Debian package
    file: ${LOGS_DIRECTORY:data}/audit.log

management:
  endpoints:
    web:
      exposure:
        include: health, prometheus
      discovery:
        enabled: false
  endpoint:
    health:
      show-details: when-authorized
      group:
        readiness:
          # each heartbeat of the engine is a write to the database
          include: readinessState, engine
  health:
    mail:
      # a silent mail server is no reason to take an engine out of use
      enabled: false
  metrics:
    enable:
      # beside our own figures, those by which one sees that memory, disk or connections run out
      all: false
      jvm.memory: true
      jvm.gc.pause: true
      process.cpu.usage: true
      process.files: true
      process.uptime: true
      disk: true
      hikaricp.connections: true

camunda:
  bpm:
    authorization:
      enabled: true
    # runbooks are deployed one by one, each with its forms
    auto-deployment-enabled: false
    webapp:
      auth:
        cache:
          # in milliseconds: so long a person keeps a right in Tasklist and Cockpit that was taken away
          time-to-live: 2000
      session-cookie:
        # the web server says it already
        enable-same-site-cookie: false
    history-level: full
    job-execution:
      enabled: true
      core-pool-size: 8
      max-pool-size: 8
      queue-capacity: 32
      max-jobs-per-acquisition: 16
      # the pause between polls doubles up to max-wait, but WorkPoll resets it before a timer is due
      wait-time-in-millis: 250
      max-wait: 1900
      lock-time-in-millis: 600000
    generic-properties:
      properties:
        history-time-to-live: P180D
        # people have logins such as jane.doe and jane@example.org
        user-resource-whitelist-pattern: "[a-zA-Z0-9][a-zA-Z0-9._@+-]*"
        group-resource-whitelist-pattern: "[a-zA-Z0-9][a-zA-Z0-9._-]*"
        # a variable can name the Java class of its value, and to build an object is to run code of that class: java.lang and the usual
        # collections are built, nothing else
        deserialization-type-validation-enabled: true
        # what is refused is told to the person who asked; the log is not for it
        enable-cmd-exception-logging: false
        # an error that no event catches is an incident, not a silent end
        enable-exceptions-after-unhandled-bpmn-error: true

logging:
  pattern:
    dateformat: "yyyy-MM-dd'T'HH:mm:ss.SSSXXX, ${quiesce.zone:UTC}"
  level:
    # a start says where to go; what libraries do meanwhile is of interest only when it goes wrong
    com.zaxxer: warn
    # the pool would warn that the driver for H2 is not registered, although it then loads it
    com.zaxxer.hikari.util.DriverDataSource: error
    org.apache: warn
    org.camunda: warn
    org.flywaydb: warn
    # Flyway would warn at each start that this H2 is newer than any that it was tested with
    org.flywaydb.core.internal.database.base.Database: error
    org.springframework: warn
    # why a start failed is said in one sentence, behind which this would repeat it in two thousand characters
    org.springframework.boot.web.server.servlet.context: error
    # Camunda's starter orders itself after Spring Boot 3's configuration of JPA, whose absence is harmless
    org.springframework.core.annotation.MergedAnnotation: error
    # what broke is thrown on, and told once by whoever gets it
    com.zaxxer.hikari.pool.ProxyConnection: error
    org.springframework.jdbc.support.JdbcTransactionManager: "off"
    org.springframework.transaction.support.TransactionTemplate: "off"
    # a request that the engine refuses is answered with its sentence
    org.camunda.bpm.engine.rest.exception: error
