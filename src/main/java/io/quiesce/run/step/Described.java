package io.quiesce.run.step;

import io.quiesce.core.facts.NodeScope;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Describes a step for editors, who read no Java. Every class that a diagram may name in {@code
 * camunda:delegateExpression} has this annotation. It is the only source of the step's element template, its entry in
 * the reference and its deployment checks. Read by {@code StepCatalogue}.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Described {

    /** The label in the Modeler: verb and object. */
    String name();

    /**
     * The version of the element template. Raise it when what the template writes or accepts changes, not its words.
     */
    int version() default 1;

    /** Further words by which the Modeler's search finds the step. */
    String[] keywords() default {};

    /** Whether a shared step is only a part of a phase, which editors call instead. The Modeler lists it last. */
    boolean internal() default false;

    /** The description of the step, in plain sentences. */
    String text();

    /** The shared classes that the step uses. Each declares its own inputs and variables in a {@link Part}. */
    Class<?>[] parts() default {};

    /** Validates the inputs in combination. */
    Class<? extends InputCheck> check() default InputCheck.Nothing.class;

    /** The step's inputs, in addition to those of its {@link #parts}. */
    Input[] inputs() default {};

    /**
     * Whether only the call of the step's phase gives its inputs: all are {@link Input#variable} and
     * {@link Input#ofCall}.
     */
    boolean inputsOfCall() default false;

    /** The variables that the step may set, including those for forms, in addition to those of its {@link #parts}. */
    Sets[] sets() default {};

    /** The nodes that it may change, for which the run must hold the cluster lock. Choose the narrowest scope. */
    NodeScope changes() default NodeScope.NONE;

    /** Whether it may raise the BPMN error {@code StepFailed}, which some boundary event has to catch. */
    boolean raisesStepFailed() default true;

    /**
     * Whether the step fails for one reason only: the plan differs from the approved one. Such a step needs no boundary
     * event, because only an administrator can resolve that. The run stops with an incident.
     */
    boolean refusesOnly() default false;

    /** What it means for the later steps if a person skips nodes at a failure of this one. */
    Absence skipMeans() default Absence.SKIPPED_ELSEWHERE;

    /**
     * Whether it works on an approved plan: the pre-flight checks and <i>Approve plan</i> come before it on every path.
     */
    boolean plan() default false;

    /** The choice, such as {@code destroy}, that one person must make and another confirm before this step. */
    String force() default "";

    /**
     * The bean names of the steps that must precede this one on every path. Names joined by {@code or} are
     * alternatives. A name such as {@code force:proceed} means a decision, not a step: one person chose
     * {@code proceed}, and a second person confirmed it.
     */
    String[] needs() default {};

    /** The bean names of steps, one of which must follow this step before the run ends. */
    String[] owes() default {};

    /** The bean names of the steps whose work this step undoes. The run must repeat them before a step needs them. */
    String[] undoes() default {};

    /** The name of one of the step's inputs. The diagram must use its {@link Input#choices} in the listed order. */
    String inOrder() default "";

    /**
     * The boolean variable that tells when the work is done. {@code x} means done when x is true, {@code !x} when x is
     * false. If empty, the work is done when the step ends.
     */
    String doneWhen() default "";

    /**
     * Whether each turn of the step's loop sends the same change to the same nodes. That change proves their boots, so
     * later turns probe only the other nodes.
     */
    boolean polls() default false;

    /**
     * The boolean variable with which the step ends early, so that the diagram waits and then repeats it. The step does
     * that only if the task's input {@code longWait} is {@code phase}.
     */
    String pausesWith() default "";

    /** The inputs that a shared class reads, and the variables it sets, for every step that uses it. */
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.TYPE)
    @interface Part {

        Input[] inputs() default {};

        Sets[] sets() default {};
    }

    /** A value that the step reads by its name: an input parameter of the task, or a process variable. */
    @Retention(RetentionPolicy.RUNTIME)
    @Target({})
    @interface Input {

        String name();

        String label();

        String text();

        InputKind kind();

        /** The heading under which the Modeler's panel shows the input. */
        String group() default "Inputs";

        boolean required() default false;

        /**
         * Whether the input is a process variable, set by the run or an earlier step. The template has no field for it.
         * Any other input is a parameter of the task itself.
         */
        boolean variable() default false;

        /**
         * Whether an editor may also set the input on the call activity that calls the step's diagram. A value on the
         * task takes precedence. Quiesce reads the value from the deployed diagram. It never reads it from a variable,
         * because a user could overwrite that.
         */
        boolean ofCall() default false;

        /** The regex that a literal value must match in full; empty for the pattern of its kind. */
        String pattern() default "";

        /** The error message for a value that does not match. */
        String message() default "";

        /** The template's initial value. An expression such as <code>${group}</code> passes a variable on. */
        String defaultValue() default "";

        /** The allowed values of an {@link InputKind#CHOICE}. */
        String[] choices() default {};
    }

    /** A process variable that the step sets. */
    @Retention(RetentionPolicy.RUNTIME)
    @Target({})
    @interface Sets {

        String name();

        String text();

        VariableRole[] roles() default {};

        /**
         * The field of this variable that lists the objects which a forced change would cover; empty if it lists none.
         */
        String rows() default "";
    }
}
