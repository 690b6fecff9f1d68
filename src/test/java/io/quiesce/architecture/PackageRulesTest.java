package io.quiesce.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaPackage;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.support.ProductClasses;
import java.util.List;
import java.util.stream.Stream;
import org.flywaydb.core.api.migration.JavaMigration;
import org.junit.jupiter.api.Test;

/** The order of the folders, the absence of cycles, and the fences around SSH, the lab and the engine. */
class PackageRulesTest {

    private static final JavaClasses PRODUCT = ProductClasses.ALL;

    /** From top to bottom. */
    private static final List<String> FOLDERS = List.of(
            "app",
            "web",
            "access",
            "stacks",
            "automation",
            "steps",
            "runbooks",
            "run",
            "record",
            "remote",
            "inventory",
            "core");

    private static String[] trees(String... names) {
        return Stream.of(names).map(name -> "io.quiesce." + name + "..").toArray(String[]::new);
    }

    @Test
    void eachFolderUsesOnlyThoseBelowIt() {
        assertThat(ProductClasses.topPackages())
                .extracting(JavaPackage::getRelativeName)
                .filteredOn(name -> !name.equals("lab"))
                .containsExactlyInAnyOrderElementsOf(FOLDERS);

        for (int level = 1; level < FOLDERS.size(); level++) {
            noClasses()
                    .that()
                    .resideInAnyPackage(trees(FOLDERS.get(level)))
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(trees(FOLDERS.subList(0, level).toArray(String[]::new)))
                    .check(PRODUCT);
        }
    }

    @Test
    void packagesKnowEachOtherInOneDirection() {
        slices().matching("io.quiesce.(**)").should().beFreeOfCycles().check(PRODUCT);
    }

    @Test
    void onlyTheAssemblyKnowsAStack() {
        slices().matching("io.quiesce.stacks.(*)..")
                .should()
                .notDependOnEachOther()
                .check(PRODUCT);
        noClasses()
                .that()
                .resideInAnyPackage(trees("web", "access"))
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(trees("stacks"))
                .check(PRODUCT);
    }

    @Test
    void onlyTheAssemblyKnowsSsh() {
        noClasses()
                .that()
                // check and keyscan only read, and have no record
                .resideOutsideOfPackages(trees("app.start", "app.cli.inventory", "remote.ssh"))
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("io.quiesce.remote.ssh..", "net.schmizz..", "com.hierynomus..")
                .because("whoever knows SSH could send a command past the gate and the record")
                .check(PRODUCT);
    }

    @Test
    void thePagesSendNoCommand() {
        noClasses()
                .that()
                .resideInAnyPackage(trees("web", "access"))
                .should()
                .dependOnClassesThat(resideInAnyPackage(trees("steps", "remote.power"))
                        .or(describe("send commands", (JavaClass type) -> type.isAssignableTo(CommandRunner.class))))
                .because("whoever only reads must not be able to act")
                .check(PRODUCT);
    }

    @Test
    void theLabAndTheProductShareNothing() {
        noClasses()
                .that()
                .resideOutsideOfPackages(trees("app.start", "lab"))
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(trees("lab"))
                .because("only the assembly may know that nodes are simulated")
                .check(PRODUCT);
        noClasses()
                .that()
                .resideInAnyPackage(trees("lab"))
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(trees(FOLDERS.toArray(String[]::new)))
                .because("the lab must not share a parser or a constant with the code that it tests")
                .check(PRODUCT);
    }

    @Test
    void theEngineIsKnownToFewPackages() {
        noClasses()
                .that()
                .resideOutsideOfPackages(trees(
                        "web",
                        "access",
                        "stacks.*.steps",
                        "automation",
                        "steps",
                        "runbooks",
                        "run",
                        "core.database",
                        "core.refusal"))
                .should()
                .dependOnClassesThat()
                .resideInAPackage("org.camunda..")
                .because("its community edition is at its end of life, and a fork must be able to take its place")
                .check(PRODUCT);
    }

    @Test
    void noStepWritesSql() {
        noClasses()
                .that()
                .resideInAnyPackage(trees("stacks", "steps", "remote", "inventory"))
                .and()
                .areNotAssignableTo(JavaMigration.class)
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("java.sql..", "javax.sql..", "org.springframework.jdbc..")
                .because("whoever writes a table is responsible for its rows surviving a crash")
                .check(PRODUCT);
    }
}
