package io.quiesce.runbooks.sandbox;

import io.quiesce.runbooks.rules.StoredTextKind;
import javax.script.ScriptEngine;
import javax.script.ScriptEngineManager;
import org.camunda.bpm.engine.ProcessEngine;
import org.camunda.bpm.engine.ProcessEngineException;
import org.camunda.bpm.engine.impl.cfg.AbstractProcessEnginePlugin;
import org.camunda.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.camunda.bpm.engine.impl.el.Expression;
import org.camunda.bpm.engine.impl.el.JuelExpressionManager;
import org.camunda.bpm.engine.impl.scripting.engine.DefaultScriptEngineResolver;
import org.camunda.bpm.impl.juel.jakarta.el.ELResolver;
import org.springframework.stereotype.Component;

/** Replaces or disables each part of the engine through which a deployed file could run code. */
@Component
public final class SandboxPlugin extends AbstractProcessEnginePlugin {

    @Override
    public void preInit(ProcessEngineConfigurationImpl engine) {
        restrictParser(engine);
        engine.setScriptEngineResolver(new NoScriptEngines());
        enableDmnAndCmmn(engine, false);
    }

    /** Replaces the parts that read a diagram. */
    public static void restrictParser(ProcessEngineConfigurationImpl engine) {
        engine.setExpressionManager(new ReadOnlyExpressions());
        engine.setBpmnParseFactory(RestrictedParse::new);
    }

    /**
     * By now the engine has left out its deployers for DMN and CMMN, and next it creates its schema. That must still
     * have their tables, because some queries of Cockpit and the REST API read them in any case.
     */
    @Override
    public void postInit(ProcessEngineConfigurationImpl engine) {
        enableDmnAndCmmn(engine, true);
    }

    @Override
    public void postProcessEngineBuild(ProcessEngine engine) {
        enableDmnAndCmmn((ProcessEngineConfigurationImpl) engine.getProcessEngineConfiguration(), false);
    }

    private static void enableDmnAndCmmn(ProcessEngineConfigurationImpl engine, boolean enabled) {
        engine.setDmnEnabled(enabled);
        engine.setCmmnEnabled(enabled);
    }

    /** The engine bundles JUEL and FEEL as script languages, and its JUEL scripts may call any method. */
    private static final class NoScriptEngines extends DefaultScriptEngineResolver {

        NoScriptEngines() {
            super(new ScriptEngineManager());
        }

        @Override
        public ScriptEngine getScriptEngine(String language, boolean resolveFromCache) {
            throw new ProcessEngineException(
                    "Scripts are disabled, so the '%s' script cannot run.".formatted(language));
        }
    }

    /**
     * Creates the engine's expressions. They cannot reach Spring beans, and text results are truncated to fit a variable.
     */
    private static final class ReadOnlyExpressions extends JuelExpressionManager {

        @Override
        protected ELResolver createElResolver() {
            return new ReadOnlyResolver();
        }

        @Override
        public Expression createExpression(String text) {
            return new ShortenedExpression(
                    this, text, value -> ShortenedExpression.shorten(value, StoredTextKind.VALUE));
        }
    }
}
