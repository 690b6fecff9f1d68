package io.quiesce;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaModifier.FINAL;
import static com.tngtech.archunit.core.domain.JavaModifier.SYNTHETIC;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaPackage;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchRule;
import io.quiesce.command.Command;
import io.quiesce.command.CommandRunner;
import io.quiesce.transcript.TranscribingRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** Rules for the dependencies between packages and for the shape of classes, each with its reason. */
class ArchitectureTest {

    private static final JavaClasses PRODUCT = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .importPackages("io.quiesce");

    private static final JavaClasses TESTS = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.ONLY_INCLUDE_TESTS)
            .importPackages("io.quiesce");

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
            "org.springframework.stereotype..");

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
                        List.of("org.yaml.snakeyaml.."),
                        "what exists does not depend on how it is reached; it reads its file itself to name line and path"),
                new Knowledge(
                        "plan",
                        List.of(),
                        List.of(),
                        "what was found and what is going to be done is said alike for every stack"),
                new Knowledge(
                        "ssh",
                        List.of("command", "inventory"),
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
                        List.of("command", "inventory"),
                        List.of(JACKSON),
                        "switching power is a verb on a node, whoever asks for it"),
                new Knowledge(
                        "transcript",
                        List.of("command", "plan"),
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
                        "execution",
                        List.of("command", "transcript"),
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
                                "command",
                                "hosts",
                                "inventory",
                                "lease",
                                "plan",
                                "power",
                                "runbooks",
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
                        List.of("command", "inventory", "lease", "plan", "transcript", "execution"),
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
                        List.of("plan", "runbooks.files", "transcript", "execution"),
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
                                "command",
                                "inventory",
                                "lease",
                                "notifications",
                                "plan",
                                "power",
                                "runbooks",
                                "steps",
                                "transcript",
                                "execution"),
                        List.of(
                                "org.camunda.bpm.engine..",
                                "org.slf4j..",
                                "org.springframework.beans..",
                                "org.springframework.dao..",
                                "org.springframework.jdbc..",
                                "org.springframework.scheduling..",
                                "org.springframework.stereotype..",
                                "org.springframework.transaction.."),
                        "it answers for people who are away, by the plan that they would read"),
                new Knowledge(
                        "access",
                        List.of(),
                        List.of(
                                "org.camunda..",
                                JACKSON,
                                "jakarta.servlet..",
                                "jakarta.ws..",
                                "org.slf4j..",
                                "org.springframework.."),
                        "who may do what is told from people and groups alone"),
                new Knowledge(
                        "metrics",
                        List.of("command", "inventory", "runbooks", "execution"),
                        List.of(
                                "io.prometheus.metrics..",
                                "org.springframework.boot.actuate.health..",
                                "org.springframework.context.annotation..",
                                "org.springframework.jdbc..",
                                "org.springframework.stereotype..",
                                "org.springframework.transaction.."),
                        "who only watches must not be able to change anything"),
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
        }
        if (knowledge.ours().contains("execution") || knowledge.of().equals("execution")) {
            allowed.add("io.quiesce.database");
        }

        ArchRule rule = classes()
                .that()
                .resideInAPackage(itself)
                .and()
                // the steps of a stack have a rule of their own
                .resideOutsideOfPackage("io.quiesce." + knowledge.of() + ".steps..")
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

        assertThat(ourPackages()).extracting(JavaPackage::getRelativeName).isSubsetOf(ruled);
        assertThat(ourPackages()).hasSizeGreaterThan(9);
    }

    @Test
    void theEngineIsKnownToFewPackages() {
        noClasses()
                .that()
                .resideInAnyPackage("io.quiesce..")
                .and()
                .resideOutsideOfPackages(
                        "io.quiesce..steps..",
                        "io.quiesce.database..",
                        "io.quiesce.execution..",
                        "io.quiesce.runbooks..",
                        "io.quiesce.runs..",
                        "io.quiesce.notifications..",
                        "io.quiesce.powerfailure..",
                        "io.quiesce.access..",
                        "io.quiesce.lease..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("org.camunda..")
                .because("the engine's community edition is at its end of life: a fork must be able to take its place")
                .check(PRODUCT);
    }

    @Test
    void theDatabaseIsKnownToFewPackages() {
        noClasses()
                .that()
                .resideInAnyPackage("io.quiesce..")
                .and()
                .resideOutsideOfPackages(
                        "io.quiesce.database..",
                        "io.quiesce.transcript..",
                        "io.quiesce.execution..",
                        "io.quiesce.lease..",
                        "io.quiesce.runbooks..",
                        "io.quiesce.notifications..",
                        "io.quiesce.powerfailure..",
                        "io.quiesce.runs..",
                        "io.quiesce.metrics..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("java.sql..", "javax.sql..", "org.springframework.jdbc..")
                .because("whoever writes a table is responsible for its rows surviving a crash")
                .check(PRODUCT);
    }

    @Test
    void theRunPagesSendNoCommand() {
        noClasses()
                .that()
                .resideInAPackage("io.quiesce.runs..")
                .should()
                .dependOnClassesThat(resideInAnyPackage(
                                "io.quiesce.ssh..",
                                "io.quiesce.openvstorage..",
                                "io.quiesce.vxvm..",
                                "io.quiesce.power..",
                                "io.quiesce.steps..",
                                "io.quiesce.lab..")
                        .or(describe(
                                "send commands",
                                (JavaClass type) -> type.isEquivalentTo(CommandRunner.class)
                                        || type.isEquivalentTo(TranscribingRunner.class))))
                .because("whoever only reads must not be able to act")
                .allowEmptyShould(true)
                .check(PRODUCT);
    }

    @Test
    void onlyKnownClassesGiveACommandStandardInput() {
        JavaClass command = PRODUCT.get(Command.class);

        assertThat(command.getMethod("withInput", String.class).getCallsOfSelf())
                .extracting(call -> call.getOriginOwner().getSimpleName())
                .as(
                        "a script of ours, and a password that a management host is given, of which nothing is written down")
                .containsExactlyInAnyOrder("Volumes", "RemoteIpmitool");
        assertThat(command.getConstructors().stream()
                        .flatMap(constructor -> constructor.getCallsOfSelf().stream())
                        .map(call -> call.getOriginOwner().getSimpleName())
                        .distinct())
                .as("who gives a command an input without a word")
                .containsExactly("Command");
    }

    @Test
    void whatIsDecidedIsDecidedByFieldsAndNotByTheWordsOfAMessage() throws IOException {
        assertThat(readersOf("io.quiesce.execution.api.Failure"))
                .as("who hands the text of a failure on to the engine")
                .containsExactlyInAnyOrder("StepBehavior", "StepRefused");
        assertThat(readersOf("io.quiesce.runs.evidence.ListedNote"))
                .as("notes are shown, as JSON")
                .isEmpty();
        try (Stream<Path> sources = Files.walk(Path.of("src/main/java"))) {
            for (Path source : sources.filter(Files::isRegularFile).toList()) {
                if (SENTENCE.matcher(Files.readString(source)).find()) {
                    assertThat(source.getFileName().toString())
                            .as("who reads sentences that earlier releases wrote")
                            .isEqualTo("ReleasedDecisions.java");
                }
            }
        }
    }

    /** Matches code that reads the text of a stored JSON value, or searches within one of its fields. */
    private static final Pattern SENTENCE = Pattern.compile(
            "path\\(\"text\"\\)|path\\(\"\\w+\"\\)\\.asText\\(\\)\\.(startsWith|endsWith|contains|matches)");

    private static List<String> readersOf(String message) {
        return PRODUCT.get(message).getMethod("text").getCallsOfSelf().stream()
                .map(call -> call.getOriginOwner().getSimpleName())
                .distinct()
                .toList();
    }

    @Test
    void onlyTheStartKnowsTheWireAndTheLab() {
        noClasses()
                .that()
                .resideInAPackage("io.quiesce.*..")
                .and()
                .resideOutsideOfPackages("io.quiesce.start..", "io.quiesce.ssh..", "io.quiesce.lab..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("io.quiesce.ssh..", "io.quiesce.lab..")
                .because("whoever knows the wire could send without a line in the transcript, and nothing but the start"
                        + " may know that nodes are pretended")
                .check(PRODUCT);
    }

    @Test
    void packagesKnowEachOtherInOneDirection() {
        slices().matching("io.quiesce.(*)..").should().beFreeOfCycles().check(PRODUCT);
        slices().matching("io.quiesce.(**)").should().beFreeOfCycles().check(PRODUCT);
    }

    @Test
    void noPackageHasMoreThanThirtyFiles() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("src"))) {
            Map<Path, Long> sizes = files.filter(file -> file.toString().endsWith(".java"))
                    .collect(Collectors.groupingBy(Path::getParent, Collectors.counting()));

            assertThat(sizes).hasSizeGreaterThan(50).allSatisfy((folder, size) -> assertThat(size)
                    .as("files in %s", folder)
                    .isLessThanOrEqualTo(30));
        }
    }

    @Test
    void namesSayWhatAThingIs() {
        Pattern empty = Pattern.compile(".*(Manager|Helper|Utils?|Impl|Data|Info|Base|Dto)|Abstract.*");
        List<String> bad = Stream.concat(PRODUCT.stream(), TESTS.stream())
                .map(JavaClass::getSimpleName)
                .filter(name -> empty.matcher(name).matches())
                .toList();

        assertThat(bad).as("a name such as Manager or Helper says nothing").isEmpty();
        assertThat(ourPackages())
                .extracting(JavaPackage::getRelativeName)
                .doesNotContain("util", "common", "service", "impl", "dto", "model");
    }

    @Test
    void everyPackageSaysWhatItIsForAndThatNothingIsNull() {
        assertThat(PRODUCT.getPackage("io.quiesce").getSubpackagesInTree())
                .hasSizeGreaterThan(50)
                .allSatisfy(found -> assertThat(found.isAnnotatedWith(NullMarked.class))
                        .as(found.getName() + " is @NullMarked in its package-info")
                        .isTrue());
    }

    @Test
    void classesAreFinal() {
        classes()
                .that()
                .areNotInterfaces()
                .and()
                .areNotEnums()
                .and()
                .areNotAnonymousClasses()
                .and(describe("are not what Spring configures itself by", type -> !isConfiguration(type)))
                .and(describe("are written by a person", ArchitectureTest::isWritten))
                .should()
                .haveModifier(FINAL)
                .because("what nobody extends can be understood where it stands")
                .check(PRODUCT);
    }

    private static boolean isConfiguration(JavaClass type) {
        return type.isMetaAnnotatedWith(Configuration.class)
                || type.isAnnotatedWith(Import.class)
                || type.getMethods().stream().anyMatch(method -> method.isAnnotatedWith(Bean.class));
    }

    private static boolean isWritten(JavaClass type) {
        return !type.getSimpleName().equals("package-info")
                && !type.getModifiers().contains(SYNTHETIC);
    }

    @Test
    void whatAClassNeedsStandsInItsConstructor() {
        fields().should()
                .notBeAnnotatedWith(Autowired.class)
                .andShould()
                .notBeAnnotatedWith(Value.class)
                .andShould()
                .notBeAnnotatedWith("jakarta.inject.Inject")
                .because("a class whose fields are set from outside cannot be made in a test")
                .check(PRODUCT);
    }

    @Test
    void timeComesFromTheClock() {
        noClasses()
                .that()
                .resideOutsideOfPackages("io.quiesce.lab..")
                .should()
                .callMethod(Instant.class, "now")
                .orShould()
                .callMethod(System.class, "currentTimeMillis")
                .because("a test must be able to say what time it is")
                .check(PRODUCT);
    }

    @Test
    void testsAwaitAndNeverSleep() {
        noClasses()
                .should()
                .callMethod(Thread.class, "sleep", long.class)
                .because("a sleep is too long on a fast machine and too short on a busy one")
                .check(TESTS);
        assertThat(TESTS).hasSizeGreaterThan(30);
    }

    @Test
    void programsAreCalledByNameAndNeverByAbsolutePath() throws IOException {
        Pattern program = Pattern.compile("\"[^\"\n]*/(usr/(local/)?)?s?bin/\\w+");
        List<Path> sources;
        try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
            sources = files.filter(file -> file.toString().endsWith(".java")).toList();
        }

        assertThat(sources).hasSizeGreaterThan(100);
        for (Path source : sources) {
            assertThat(Files.readString(source))
                    .as("%s: a program called by absolute path would be the real one, also in the lab", source)
                    .doesNotContainPattern(program);
        }
    }

    private static List<JavaPackage> ourPackages() {
        return PRODUCT.getPackage("io.quiesce").getSubpackages().stream()
                .filter(found -> !found.getClassesInPackageTree().isEmpty())
                .toList();
    }
}
