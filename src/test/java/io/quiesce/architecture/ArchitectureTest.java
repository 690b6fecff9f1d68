package io.quiesce.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaModifier.FINAL;
import static com.tngtech.archunit.core.domain.JavaModifier.SYNTHETIC;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.quiesce.core.command.Command;
import io.quiesce.run.step.StepCatalogue;
import io.quiesce.support.ProductClasses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** Rules for the shape of packages and classes, each with its reason. See also {@link PackageRulesTest}. */
class ArchitectureTest {

    private static final JavaClasses PRODUCT = ProductClasses.ALL;

    private static final JavaClasses TESTS = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.ONLY_INCLUDE_TESTS)
            .importPackages("io.quiesce");

    /** The files that use Camunda's {@code impl} packages. This list may only shrink. */
    private static final String USE_ENGINE_INTERNALS = """
            AllowedAccess AnsweredForms AnsweredTasks AskedQuestion CalendarPlugin CamundaHealth CamundaRest Claim CommandRules
            CommentsOfVisibleTasks CompiledSchemaParser Condition CronInZone DecisionCheck DecisionScopes
            DeployedStart DeploymentCheck DeploymentRefusedException DiagramParser ElementProperties EndedRuns EngineFaults
            EngineFiles EngineRules EngineTime ExpressionCheck Expressions Feel FormReader CustomStartFields CallActivityInputs
            HistoryPlugin JobLocks KeepShutdownRecord TaskVariableOverrides ListWhatWasTaken LoginPage MissingAddresses
            PageTokenFilter PasswordRules PlainWordings PlanAtApproval QueriesWithoutCode ReachedEnd
            ReadOnlyResolver RefusalInterceptor Respondent RestrictedParse RunEnd
            RunbookParseListener RunbookPlugin SandboxPlugin SelectNodes ShortenedExpression StartForms
            StatisticsFilter StepBehavior TakeLease TaskAnswer TaskForm TaskHandover TaskQuestions
            TaskRights TaskRun TextLimits Timers Variables Visitor WebappSessionFilter Work
            """;

    /** The files that name Camunda's tables. This list may only shrink. */
    private static final String USE_ENGINE_TABLES = """
            ActivityQueries DeletedHistory EngineViews Evidence HistoricRuns JobLocks LabDatabase RowsOfEarlierRuns
            TextLimits WordsOfEarlierRuns
            """;

    /** Camunda 7 is at its end of life, and each of these files is a place where a fork of it may differ. */
    @Test
    void onlyTheListedFilesUseTheInternalsOfTheEngine() throws IOException {
        assertThat(sourcesWith(Pattern.compile("org\\.camunda\\.[\\w.]*\\.impl\\.")))
                .containsExactlyInAnyOrder(USE_ENGINE_INTERNALS.split("\\s+"));
        assertThat(sourcesWith(Pattern.compile("(?i)\\bACT_(RU|HI|RE|GE|ID)_")))
                .containsExactlyInAnyOrder(USE_ENGINE_TABLES.split("\\s+"));
    }

    @Test
    void sharedCodeNamesNoVariableOfAStack() throws IOException {
        Set<String> ofStacks = variablesSetIn("io.quiesce.stacks.openvstorage", "io.quiesce.stacks.vxvm");
        ofStacks.removeAll(variablesSetIn("io.quiesce.steps"));
        // ordinary words that the shared code uses with a meaning of its own
        ofStacks.removeAll(Set.of("nodes", "differs", "drain", "drained", "healthy"));
        Pattern literal = Pattern.compile("[\"'|](%s)[\"'|]".formatted(String.join("|", ofStacks)));

        assertThat(ofStacks).contains("rabbitRuns", "keptOnline");
        assertThat(sourcesWith(literal, "stacks")).isEmpty();
    }

    private static Set<String> variablesSetIn(String... packages) {
        return Stream.of(packages)
                .flatMap(name -> StepCatalogue.scan(name).all().stream())
                .flatMap(step -> step.sets().keySet().stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The names of the product's source files that match, outside the given top-level packages. */
    private static List<String> sourcesWith(Pattern pattern, String... outside) throws IOException {
        Path root = Path.of("src/main/java/io/quiesce");
        List<String> names = new ArrayList<>();
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (Stream.of(outside).noneMatch(root.relativize(file)::startsWith)
                        && pattern.matcher(Files.readString(file)).find()) {
                    names.add(file.getFileName().toString().replace(".java", ""));
                }
            }
        }
        return names;
    }

    @Test
    void onlyKnownClassesGiveACommandStandardInput() {
        JavaClass command = PRODUCT.get(Command.class);

        assertThat(command.getMethod("withInput", String.class).getCallsOfSelf())
                .extracting(call -> call.getOriginOwner().getSimpleName())
                .as(
                        "a script of ours, one to parse, and a password for a management host, of which nothing is written down")
                .containsExactlyInAnyOrder("Volumes", "ScriptSyntax", "RemoteIpmitool");
        assertThat(command.getConstructors().stream()
                        .flatMap(constructor -> constructor.getCallsOfSelf().stream())
                        .map(call -> call.getOriginOwner().getSimpleName())
                        .distinct())
                .as("who gives a command an input without a word; a script's files are in the record")
                .containsExactlyInAnyOrder("Command", "ScriptDelivery");
    }

    @Test
    void whatIsDecidedIsDecidedByFieldsAndNotByTheWordsOfAMessage() throws IOException {
        assertThat(readersOf("io.quiesce.run.step.Failure"))
                .as("who hands the text of a failure on to the engine")
                .containsExactlyInAnyOrder("StepBehavior", "StepRefusedException");
        assertThat(readersOf("io.quiesce.web.evidence.ListedNote"))
                .as("notes are shown, as JSON")
                .isEmpty();
        assertThat(sourcesWith(SENTENCE))
                .as("who reads sentences that earlier releases wrote, or copies those of a plan into the audit log")
                .isSubsetOf("UntypedDecisions", "DecisionEvents");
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
}
