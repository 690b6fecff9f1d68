package io.quiesce;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaPackage;
import com.tngtech.archunit.lang.ArchRule;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Which packages and libraries each top-level package may use, and why. */
class PackageRulesTest {

    private static final JavaClasses PRODUCT = ProductClasses.ALL;

    private static final List<String> JDK = List.of("java..", "javax..", "jdk.net..", "org.jspecify.annotations..");

    private static final String JACKSON = "com.fasterxml.jackson..";

    /** The libraries that steps may use. */
    private static final List<String> OF_STEPS = List.of(
            "org.camunda.bpm.engine..",
            "org.camunda.spin..",
            JACKSON,
            "org.slf4j..",
            "org.springframework.beans.factory..",
            "org.springframework.boot.context.properties..",
            "org.springframework.context.annotation..",
            "org.springframework.stereotype..",
            "org.springframework.util..");

    /**
     * The dependencies that one package may have besides the JDK.
     *
     * @param ours our own packages, without the prefix {@code io.quiesce}
     * @param libraries package patterns
     */
    record Knowledge(String of, List<String> ours, List<String> libraries, String because) {
        @Override
        public String toString() {
            return of;
        }
    }

    static Stream<Knowledge> knowledge() {
        return Stream.of(
                new Knowledge("basics", List.of(), List.of(JACKSON), "every package may use it"),
                new Knowledge(
                        "refusal",
                        List.of("api"),
                        List.of("jakarta..", "org.camunda.bpm.engine.rest..", "org.springframework.http.."),
                        "every package may refuse a request"),
                new Knowledge(
                        "api",
                        List.of(),
                        List.of("io.swagger.v3.oas.annotations.."),
                        "the command line shares it with the server, and starts no Spring"),
                new Knowledge(
                        "database",
                        List.of(),
                        List.of(
                                "org.camunda.bpm.engine",
                                "com.zaxxer.hikari..",
                                "org.flywaydb.core..",
                                "org.slf4j..",
                                "org.springframework.."),
                        "it judges a database by its contents and its errors alone"),
                new Knowledge(
                        "command",
                        List.of(),
                        List.of(),
                        "it is the vocabulary that everybody speaks, so whatever it knew everybody would know"),
                new Knowledge(
                        "inventory",
                        List.of("command"),
                        List.of("org.yaml.snakeyaml..", "org.springframework.scheduling.support"),
                        "what exists does not depend on how it is reached; it reads its file itself to name line and path"),
                new Knowledge(
                        "secrets",
                        List.of("command", "inventory"),
                        List.of(),
                        "the command line fetches secrets too, and nothing here may store or log one"),
                new Knowledge(
                        "plan",
                        List.of(),
                        List.of(),
                        "what was found and what is going to be done is said alike for every stack"),
                new Knowledge(
                        "ssh",
                        List.of("command", "inventory", "secrets"),
                        List.of("net.schmizz..", "com.hierynomus..", "org.slf4j.."),
                        "the wire must not know the engine, the database or the web"),
                new Knowledge(
                        "hosts",
                        List.of("command", "inventory", "plan"),
                        List.of(),
                        "what is asked of any host is asked alike, whatever storage it serves"),
                new Knowledge(
                        "openvstorage",
                        List.of("command", "hosts", "inventory", "plan"),
                        List.of(JACKSON),
                        "what an operator asks of a stack is told from outputs alone, so it is tested without an engine"),
                new Knowledge(
                        "vxvm",
                        List.of("command", "hosts", "inventory", "plan"),
                        List.of(JACKSON),
                        "what an operator asks of a stack is told from outputs alone, so it is tested without an engine"),
                new Knowledge(
                        "power",
                        List.of("command", "inventory", "secrets"),
                        List.of(JACKSON),
                        "switching power is a verb on a node, whoever asks for it"),
                new Knowledge(
                        "audit",
                        List.of(),
                        List.of(JACKSON, "org.slf4j..", "org.springframework.."),
                        "every source writes to it, so it knows none of them"),
                new Knowledge(
                        "transcript",
                        List.of("audit", "command", "plan", "secrets"),
                        List.of(
                                JACKSON,
                                "org.flywaydb.core.api..",
                                // the words of commands are read on a thread that starts and ends with the application
                                "org.slf4j..",
                                "org.springframework.context..",
                                "org.springframework.dao..",
                                "org.springframework.jdbc..",
                                "org.springframework.transaction..",
                                "org.springframework.stereotype.."),
                        "evidence is written the same, whoever acts and why"),
                new Knowledge(
                        "lease",
                        List.of("plan", "transcript"),
                        List.of(
                                "org.camunda.bpm.engine..",
                                JACKSON,
                                "org.springframework.jdbc..",
                                "org.springframework.dao..",
                                "org.springframework.beans.factory..",
                                "org.springframework.stereotype..",
                                "org.springframework.transaction.."),
                        "who holds a cluster depends on which runs exist and on nothing that a run does"),
                new Knowledge(
                        "approval",
                        List.of("audit", "inventory", "lease", "plan"),
                        List.of(
                                "org.springframework.boot.context.properties..",
                                "org.springframework.dao..",
                                "org.springframework.jdbc..",
                                "org.springframework.stereotype..",
                                "org.springframework.transaction.."),
                        "its rules are the same at every door, so it knows none"),
                new Knowledge(
                        "series",
                        List.of("lease", "plan", "transcript"),
                        List.of(
                                "org.springframework.jdbc..",
                                "org.springframework.stereotype..",
                                "org.springframework.transaction.."),
                        "how far a series has come is told from its child runs, whatever they do"),
                new Knowledge(
                        "execution",
                        List.of("command", "inventory", "lease", "plan", "transcript"),
                        List.of(
                                "org.camunda.bpm.engine..",
                                "org.camunda.bpm.model..",
                                "org.camunda.spin..",
                                JACKSON,
                                "org.slf4j..",
                                "com.zaxxer.hikari..",
                                "org.flywaydb.core..",
                                "org.springframework.."),
                        "it moves tokens, whatever the steps do"),
                new Knowledge(
                        "steps",
                        List.of(
                                "approval",
                                "command",
                                "hosts",
                                "inventory",
                                "lease",
                                "plan",
                                "power",
                                "reload",
                                "runbooks",
                                "secrets",
                                "series",
                                "transcript",
                                "execution"),
                        OF_STEPS,
                        "a step is a verb: no wire, no SQL, no web; and what all stacks share knows none of them"),
                new Knowledge(
                        "openvstorage.steps",
                        List.of(
                                "command",
                                "hosts",
                                "inventory",
                                "lease",
                                "openvstorage",
                                "plan",
                                "power",
                                "runbooks",
                                "steps",
                                "transcript",
                                "execution"),
                        OF_STEPS,
                        "a stack knows itself and no other"),
                new Knowledge(
                        "vxvm.steps",
                        List.of(
                                "command",
                                "hosts",
                                "inventory",
                                "lease",
                                "plan",
                                "power",
                                "runbooks",
                                "steps",
                                "transcript",
                                "vxvm",
                                "execution"),
                        OF_STEPS,
                        "a stack knows itself and no other"),
                new Knowledge(
                        "runbooks",
                        List.of("approval", "command", "inventory", "lease", "plan", "transcript", "execution"),
                        List.of(
                                "org.camunda..",
                                "org.joda.time..",
                                "javax.script..",
                                "javax.xml.stream..",
                                // the engine's statements, which say into which column a text goes
                                "org.apache.ibatis..",
                                JACKSON,
                                // the status of an answer that comes too late
                                "jakarta.ws.rs.core..",
                                "org.slf4j..",
                                "org.springframework.beans.factory..",
                                "org.springframework.boot.context..",
                                "org.springframework.context..",
                                "org.springframework.core.io..",
                                "org.springframework.dao..",
                                "org.springframework.jdbc..",
                                "org.springframework.scheduling..",
                                "org.springframework.stereotype..",
                                "org.springframework.transaction..",
                                "org.w3c.dom.."),
                        "it does the same for every diagram, so it knows no step"),
                new Knowledge(
                        "notifications",
                        List.of("approval", "inventory", "plan", "runbooks.files", "transcript", "execution"),
                        List.of(
                                "org.camunda.bpm.engine..",
                                "org.camunda.bpm.model..",
                                JACKSON,
                                "jakarta.mail..",
                                "org.slf4j..",
                                "org.springframework.."),
                        "it tells what others know of a run, and does nothing to it"),
                new Knowledge(
                        "powerfailure",
                        List.of(
                                "approval",
                                "command",
                                "inventory",
                                "lease",
                                "notifications",
                                "plan",
                                "power",
                                "runbooks",
                                "series",
                                "steps",
                                "transcript",
                                "execution"),
                        List.of(
                                "org.camunda.bpm.engine..",
                                "org.slf4j..",
                                "org.springframework.beans..",
                                "org.springframework.boot.availability..",
                                "org.springframework.dao..",
                                "org.springframework.jdbc..",
                                "org.springframework.scheduling..",
                                "org.springframework.stereotype..",
                                "org.springframework.transaction.."),
                        "it answers for people who are away, by the plan that they would read"),
                new Knowledge(
                        "seal",
                        List.of("audit", "notifications", "execution"),
                        List.of("org.slf4j..", "org.springframework.."),
                        "it seals bytes, whatever a record says"),
                new Knowledge("seal.chain", List.of(), List.of(), "an auditor verifies without a server"),
                new Knowledge(
                        "reload",
                        List.of("inventory", "lease", "execution"),
                        List.of(
                                "org.slf4j..",
                                "org.springframework.boot.context.event..",
                                "org.springframework.context.event..",
                                "org.springframework.stereotype.."),
                        "which inventory counts is told from the file and the locks alone"),
                new Knowledge(
                        "status",
                        List.of("inventory", "lease", "plan", "runbooks", "execution"),
                        List.of(
                                "org.slf4j..",
                                "org.springframework.boot.availability..",
                                "org.springframework.boot.context.properties..",
                                "org.springframework.dao..",
                                "org.springframework.jdbc..",
                                "org.springframework.scheduling..",
                                "org.springframework.stereotype..",
                                "org.springframework.transaction.."),
                        "it starts status runbooks and stores their results, whatever they check"),
                new Knowledge(
                        "schedule",
                        List.of(
                                "inventory",
                                "lease",
                                "notifications",
                                "plan",
                                "runbooks",
                                "status",
                                "transcript",
                                "execution"),
                        List.of("org.camunda.bpm.engine..", "org.slf4j..", "org.springframework.."),
                        "it starts only runs that can change nothing, and knows no step"),
                new Knowledge(
                        "access",
                        List.of("approval", "api", "inventory", "secrets"),
                        List.of(
                                "io.swagger.v3.oas.annotations..",
                                "org.camunda..",
                                JACKSON,
                                "jakarta.servlet..",
                                "jakarta.ws..",
                                "org.slf4j..",
                                "org.springframework.."),
                        "who may do what is told from people and groups alone"),
                new Knowledge(
                        "cli.inventory",
                        List.of(
                                "cli",
                                "command",
                                "inventory",
                                "openvstorage",
                                "plan",
                                "power",
                                "runbooks.folder",
                                "secrets",
                                "ssh",
                                "steps.hosts",
                                "steps.support",
                                "vxvm"),
                        List.of("picocli..", JACKSON),
                        "it reads the inventory and tries the hosts as the server would, but needs no engine"),
                new Knowledge(
                        "cli.lint",
                        List.of("cli", "execution.catalogue", "inventory", "runbooks", "steps.lifecycle"),
                        List.of("picocli.."),
                        "it applies the rules of a deployment, and has none of its own"),
                new Knowledge(
                        "metrics",
                        List.of("command", "inventory", "lease", "plan", "schedule", "runbooks", "status", "execution"),
                        List.of(
                                "io.prometheus.metrics..",
                                "org.springframework.boot.actuate.health..",
                                "org.springframework.context.annotation..",
                                "org.springframework.jdbc..",
                                "org.springframework.stereotype..",
                                "org.springframework.transaction.."),
                        "who only watches must not be able to change anything"),
                new Knowledge(
                        "cli",
                        List.of("api", "command", "inventory", "seal.chain"),
                        List.of("picocli..", JACKSON),
                        "it runs without a server, and reaches a running one only by its API"),
                new Knowledge(
                        "lab",
                        List.of(),
                        List.of(
                                "org.apache.sshd..",
                                "com.sun.net.httpserver..",
                                "org.bouncycastle..",
                                JACKSON,
                                "jakarta.servlet..",
                                "org.slf4j..",
                                "org.springframework.."),
                        "what it pretends must not share a parser or a constant with the code that it proves"));
    }

    @ParameterizedTest
    @MethodSource("knowledge")
    void aPackageKnowsOnlyWhatItMay(Knowledge knowledge) {
        String itself = "io.quiesce." + knowledge.of() + "..";
        Set<String> allowed = new LinkedHashSet<>(JDK);
        allowed.add(itself);
        knowledge.ours().forEach(name -> allowed.add("io.quiesce." + name + ".."));
        allowed.addAll(knowledge.libraries());
        if (!knowledge.of().equals("lab")) {
            allowed.add("io.quiesce.basics");
            allowed.add("io.quiesce.refusal");
        }
        if (knowledge.ours().contains("execution") || knowledge.of().equals("execution")) {
            allowed.add("io.quiesce.database");
        }
        if (knowledge.of().equals("access") || !Collections.disjoint(knowledge.ours(), Set.of("lease", "transcript"))) {
            allowed.add("io.quiesce.audit");
        }

        ArchRule rule = classes()
                .that()
                .resideInAPackage(itself)
                .and()
                // the steps of a stack, and the commands that need no server, have rules of their own
                .resideOutsideOfPackages(
                        "io.quiesce." + knowledge.of() + ".steps..",
                        "io.quiesce." + knowledge.of() + ".inventory..",
                        "io.quiesce." + knowledge.of() + ".lint..")
                .should()
                .onlyDependOnClassesThat(resideInAnyPackage(allowed.toArray(String[]::new))
                        .or(describe("are arrays of the JDK's", a -> a.getBaseComponentType()
                                .isPrimitive())))
                .because(knowledge.because());

        rule.check(PRODUCT);
    }

    @Test
    void everyPackageHasARuleOfItsOwn() {
        List<String> ruled = new ArrayList<>(knowledge().map(Knowledge::of).toList());
        ruled.addAll(List.of("runs", "start"));

        assertThat(ProductClasses.topPackages())
                .extracting(JavaPackage::getRelativeName)
                .isSubsetOf(ruled);
        assertThat(ProductClasses.topPackages()).hasSizeGreaterThan(9);
    }
}
