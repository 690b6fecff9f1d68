package io.quiesce.steps.templates;

import com.fasterxml.jackson.databind.node.ObjectNode;

/** An element template for Camunda Modeler. */
sealed interface Template permits StepTemplate, TimerLockTemplate, PhaseTemplate, StackPhaseTemplate, QuestionTemplate {

    String id();

    String name();

    Category category();

    ObjectNode tree();
}
