package io.quiesce.app.start;

import java.io.IOException;
import java.io.InputStream;
import java.net.JarURLConnection;
import java.net.URL;
import java.net.URLClassLoader;
import java.security.CodeSigner;
import java.security.CodeSource;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import org.jspecify.annotations.Nullable;

/**
 * Loads the same classes as Spring Boot's loader, but asks the nested jars directly. For each class, Spring Boot's loader
 * builds and opens a URL in one jar after another, which costs more than defining the class. Thread-safe.
 */
final class DirectClassLoader extends URLClassLoader {

    static {
        registerAsParallelCapable();
    }

    private record Library(JarFile jar, CodeSource source) {}

    private final URLClassLoader original;
    private final List<Library> libraries = new ArrayList<>();

    /** A nested jar copies its manifest for each caller, and that of Bouncy Castle has thousands of sections. */
    private final Map<JarFile, Manifest> manifests = new HashMap<>();

    /** @param original Spring Boot's loader, which still finds the resources */
    DirectClassLoader(URLClassLoader original) throws IOException {
        super(original.getURLs(), original.getParent());
        this.original = original;
        for (URL url : getURLs()) {
            JarURLConnection connection = (JarURLConnection) url.openConnection();
            // other code could close a cached jar
            connection.setUseCaches(false);
            // Spring Boot's loader gives its classes no signers either
            libraries.add(new Library(connection.getJarFile(), new CodeSource(url, (CodeSigner[]) null)));
        }
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        String path = name.replace('.', '/') + ".class";
        for (Library library : libraries) {
            JarEntry entry = library.jar().getJarEntry(path);
            if (entry != null) {
                try (InputStream input = library.jar().getInputStream(entry)) {
                    byte[] code = input.readAllBytes();
                    definePackageOf(name, library);
                    return defineClass(name, code, 0, code.length, library.source());
                } catch (IOException unreadable) {
                    throw new ClassNotFoundException(name, unreadable);
                }
            }
        }
        throw new ClassNotFoundException(name);
    }

    /** Quiesce and many libraries read their version from their package. */
    private void definePackageOf(String className, Library library) throws IOException {
        String name = className.substring(0, Math.max(0, className.lastIndexOf('.')));
        synchronized (manifests) {
            if (getDefinedPackage(name) == null) {
                definePackage(name, manifestOf(library.jar()), library.source().getLocation());
            }
        }
    }

    private Manifest manifestOf(JarFile jar) throws IOException {
        Manifest manifest = manifests.get(jar);
        if (manifest == null) {
            manifest = Objects.requireNonNullElseGet(jar.getManifest(), Manifest::new);
            manifests.put(jar, manifest);
        }
        return manifest;
    }

    @Override
    public @Nullable URL findResource(String name) {
        return original.findResource(name);
    }

    @Override
    public Enumeration<URL> findResources(String name) throws IOException {
        return original.findResources(name);
    }
}
