package io.quiesce.core.command;

import java.lang.annotation.ElementType;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Declares a program that a class runs on hosts, with its sources, for {@code docs/reference/commands.md}. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Repeatable(Sends.All.class)
public @interface Sends {

    /** The command without its variable parts. */
    String value();

    /** The documentation used: program and release, with the page or the file. */
    String source();

    /** The version of the real program whose output was examined; empty if only documentation was used. */
    String seen() default "";

    /** The container for repeated annotations. */
    @Target(ElementType.TYPE)
    @Retention(RetentionPolicy.RUNTIME)
    @interface All {
        Sends[] value();
    }
}
