package io.quiesce.app.start;

import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URLClassLoader;
import java.util.stream.Stream;
import org.springframework.util.ReflectionUtils;

/** Moves a start with {@code java -jar} to a {@link DirectClassLoader}. */
final class NestedJars {

    private NestedJars() {}

    /** Calls the main method anew. Returns false, having run nothing, unless Spring Boot has loaded it from a jar. */
    static boolean runDirectly(Class<?> application, String... args) {
        if (!(application.getClassLoader() instanceof URLClassLoader loader) || !isSpringBoots(loader)) {
            return false;
        }
        try {
            ClassLoader direct = new DirectClassLoader(loader);
            Thread.currentThread().setContextClassLoader(direct);
            Method main = direct.loadClass(application.getName()).getMethod("main", String[].class);
            ReflectionUtils.invokeMethod(main, null, (Object) args);
            return true;
        } catch (IOException | ReflectiveOperationException damaged) {
            throw new IllegalStateException("Quiesce's jar cannot be read", damaged);
        }
    }

    private static boolean isSpringBoots(URLClassLoader loader) {
        // by name, because each loader has its own copy of the class
        return !loader.getClass().getName().equals(DirectClassLoader.class.getName())
                && Stream.of(loader.getURLs()).allMatch(url -> url.toString().startsWith("jar:nested:"));
    }
}
