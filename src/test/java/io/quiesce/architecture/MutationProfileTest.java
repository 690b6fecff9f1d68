package io.quiesce.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xml.sax.InputSource;

/** PIT ignores a name that matches no class, so a renamed guard would drop out of the mutation tests unnoticed. */
class MutationProfileTest {

    @ParameterizedTest
    @CsvSource({"targetClasses, src/main/java", "targetTests, src/test/java"})
    void everyListedClassExists(String list, Path sources) throws XPathExpressionException {
        String names = XPathFactory.newInstance()
                .newXPath()
                .evaluate("normalize-space(//*[local-name()='%s'])".formatted(list), new InputSource("pom.xml"));

        assertThat(names.split(" "))
                .as("%s in pom.xml", list)
                .hasSizeGreaterThan(1)
                .allSatisfy(name -> assertThat(sources.resolve(name.replace('.', '/') + ".java"))
                        .exists());
    }
}
