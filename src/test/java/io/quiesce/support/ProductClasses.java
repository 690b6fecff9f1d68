package io.quiesce.support;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaPackage;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.List;

/** The compiled classes of the product. Reading them takes seconds, so all tests share them. */
public final class ProductClasses {

    public static final JavaClasses ALL = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .importPackages("io.quiesce");

    private ProductClasses() {}

    public static List<JavaPackage> topPackages() {
        return ALL.getPackage("io.quiesce").getSubpackages().stream()
                .filter(found -> !found.getClassesInPackageTree().isEmpty())
                .toList();
    }
}
