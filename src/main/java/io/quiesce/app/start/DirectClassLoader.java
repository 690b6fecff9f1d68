package io.quiesce.app.start;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.CodeSigner;
import java.security.CodeSource;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Loads the same classes as Spring Boot's loader, but asks the nested jars directly. For each class, Spring Boot's loader
 * builds and opens a URL in one jar after another, which costs more than defining the class. Thread-safe.
 */
final class DirectClassLoader extends URLClassLoader {

    static {
        registerAsParallelCapable();
    }

    private static final Set<String> PACKAGES_OF_JAVA = ModuleLayer.boot().modules().stream()
            .flatMap(module -> module.getPackages().stream())
            .collect(Collectors.toSet());

    private static final Pattern NOT_ASCII = Pattern.compile("\\P{ASCII}+");

    private record Library(JarFile jar, CodeSource source) {}

    private record ClassFile(Library library, JarEntry entry) {
        InputStream open() throws IOException {
            return library.jar().getInputStream(entry);
        }
    }

    private final URLClassLoader original;
    private final List<Library> libraries = new ArrayList<>();
    private final Map<String, List<Library>> librariesByFolder = new ConcurrentHashMap<>();

    /** A nested jar copies its manifest for each caller, and that of Bouncy Castle has thousands of sections. */
    private final Map<JarFile, Manifest> manifests = new HashMap<>();

    /** @param original Spring Boot's loader, which still finds the other resources */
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

    /** Asks the parent first only for Java's own packages. Its search is slow, and it has little else but the launcher. */
    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            if (loaded != null) {
                return loaded;
            }
            ClassFile file = PACKAGES_OF_JAVA.contains(packageOf(name)) ? null : find(name);
            return file != null ? define(name, file) : super.loadClass(name, resolve);
        }
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        ClassFile file = find(name);
        if (file == null) {
            throw new ClassNotFoundException(name);
        }
        return define(name, file);
    }

    private @Nullable ClassFile find(String className) {
        return fileAt(className.replace('.', '/') + ".class");
    }

    /** Asks the few jars that list the file's folder first. A jar need not list its folders. */
    private @Nullable ClassFile fileAt(String path) {
        String folder = path.substring(0, path.lastIndexOf('/') + 1);
        ClassFile file = fileAt(path, librariesByFolder.computeIfAbsent(folder, this::librariesWith));
        return file != null ? file : fileAt(path, libraries);
    }

    private List<Library> librariesWith(String folder) {
        return libraries.stream()
                .filter(library -> library.jar().getJarEntry(folder) != null)
                .toList();
    }

    private static @Nullable ClassFile fileAt(String path, List<Library> candidates) {
        for (Library library : candidates) {
            JarEntry entry = library.jar().getJarEntry(path);
            if (entry != null) {
                return new ClassFile(library, entry);
            }
        }
        return null;
    }

    private Class<?> define(String name, ClassFile file) throws ClassNotFoundException {
        try (InputStream input = file.open()) {
            byte[] code = input.readAllBytes();
            definePackageOf(name, file.library());
            return defineClass(name, code, 0, code.length, file.library().source());
        } catch (IOException unreadable) {
            throw new ClassNotFoundException(name, unreadable);
        }
    }

    private static String packageOf(String className) {
        return className.substring(0, Math.max(0, className.lastIndexOf('.')));
    }

    /** Quiesce and many libraries read their version from their package. */
    private void definePackageOf(String className, Library library) throws IOException {
        String name = packageOf(className);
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

    /** Spring reads hundreds of class files for their annotations. */
    @Override
    public @Nullable InputStream getResourceAsStream(String name) {
        ClassFile file = name.endsWith(".class") ? fileAt(name) : null;
        try {
            return file != null ? file.open() : super.getResourceAsStream(name);
        } catch (IOException unreadable) {
            return null;
        }
    }

    @Override
    public @Nullable URL findResource(String name) {
        URL found = original.findResource(name);
        return found == null ? null : inAscii(found);
    }

    /** Spring Boot leaves letters such as ü in the jar's path unescaped. An XML parser then misses included schemas. */
    private static URL inAscii(URL url) {
        try {
            return new URL(NOT_ASCII
                    .matcher(url.toString())
                    .replaceAll(found -> URLEncoder.encode(found.group(), StandardCharsets.UTF_8)));
        } catch (MalformedURLException unchangedScheme) {
            throw new UncheckedIOException(unchangedScheme);
        }
    }

    @Override
    public Enumeration<URL> findResources(String name) throws IOException {
        return original.findResources(name);
    }
}
