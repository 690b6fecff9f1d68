package io.quiesce.access;

import io.quiesce.Quiesce;
import io.quiesce.runbooks.TestDiagrams;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.context.annotation.Import;

/** The whole application with real access control, one user per group and no jobs. Annotated tests share it. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@SpringBootTest(
        classes = Quiesce.class,
        webEnvironment = WebEnvironment.RANDOM_PORT,
        properties = {
            "spring.datasource.url=jdbc:h2:mem:access",
            "server.address=127.0.0.1",
            // Spring would refuse a Path that begins with ..
            "quiesce.inventory=../../../../../../../../../../../..${user.dir}/src/test/resources/engine/inventory.yml",
            "quiesce.lab=true",
            "camunda.bpm.job-execution.enabled=false",
            // Spring Boot disables the export in tests
            "management.prometheus.metrics.export.enabled=true"
        })
@Import({TestDiagrams.class, Evaluations.class})
@interface InAccess {}
