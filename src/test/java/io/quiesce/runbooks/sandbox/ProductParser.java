package io.quiesce.runbooks.sandbox;

import org.camunda.bpm.engine.impl.cfg.BpmnParseFactory;

/** Lets the engine of a test read diagrams as the product's engine does. */
public final class ProductParser {

    public static final BpmnParseFactory FACTORY = RestrictedParse::new;

    private ProductParser() {}
}
