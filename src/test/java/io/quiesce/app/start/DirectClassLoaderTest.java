package io.quiesce.app.start;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectClassLoaderTest {

    interface InBoth {}

    interface InSecond {}

    @TempDir
    Path folder;

    private URL first;
    private URL second;
    private ClassLoader loader;

    @BeforeEach
    void openTwoJars() throws IOException {
        first = jar("1.0", List.of("io/quiesce/app/start/"), InBoth.class);
        second = jar("2.0", List.of(), InBoth.class, InSecond.class);
        loader = new DirectClassLoader(new URLClassLoader(new URL[] {first, second}, null));
    }

    @Test
    void eachClassComesFromTheFirstJarThatHasIt() throws ClassNotFoundException {
        assertThat(sourceOf(InSecond.class)).isEqualTo(second);
        assertThat(sourceOf(InBoth.class)).isEqualTo(first);
    }

    @Test
    void aPackageHasTheVersionOfItsJar() throws ClassNotFoundException {
        assertThat(loader.loadClass(InSecond.class.getName()).getPackage().getImplementationVersion())
                .isEqualTo("2.0");
    }

    @Test
    void resourcesAreFoundInAllJars() throws IOException {
        String path = pathOf(InBoth.class);

        assertThat(loader.getResource(path)).hasToString(first + path);
        assertThat(Collections.list(loader.getResources(path))).hasSize(2);
        assertThat(loader.getResourceAsStream(path))
                .hasSameContentAs(InBoth.class.getClassLoader().getResourceAsStream(path));
    }

    @Test
    void theAddressOfAResourceIsInAsciiWhereverTheJarLies() throws IOException {
        URL unescaped =
                URI.create("jar:file:/my%20bücher/quiesce.jar!/BPMN20.xsd").toURL();
        URLClassLoader original = new URLClassLoader(new URL[0], null) {
            @Override
            public URL findResource(String name) {
                return unescaped;
            }
        };

        assertThat(new DirectClassLoader(original).getResource("BPMN20.xsd"))
                .hasToString("jar:file:/my%20b%C3%BCcher/quiesce.jar!/BPMN20.xsd");
    }

    @Test
    void aMissingClassIsNamed() {
        assertThatThrownBy(() -> loader.loadClass("no.Such"))
                .isInstanceOf(ClassNotFoundException.class)
                .hasMessage("no.Such");
    }

    private URL sourceOf(Class<?> type) throws ClassNotFoundException {
        return loader.loadClass(type.getName())
                .getProtectionDomain()
                .getCodeSource()
                .getLocation();
    }

    private URL jar(String version, List<String> listedFolders, Class<?>... types) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Attributes.Name.IMPLEMENTATION_VERSION, version);
        Path file = folder.resolve(version + ".jar");
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(file), manifest)) {
            for (String listed : listedFolders) {
                jar.putNextEntry(new JarEntry(listed));
            }
            for (Class<?> type : types) {
                jar.putNextEntry(new JarEntry(pathOf(type)));
                try (InputStream code = type.getClassLoader().getResourceAsStream(pathOf(type))) {
                    code.transferTo(jar);
                }
            }
        }
        return URI.create("jar:" + file.toUri().toURL() + "!/").toURL();
    }

    private static String pathOf(Class<?> type) {
        return type.getName().replace('.', '/') + ".class";
    }
}
