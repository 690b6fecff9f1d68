package io.quiesce.run;

import java.lang.reflect.Proxy;
import java.util.Map;
import org.camunda.bpm.engine.ProcessEngine;
import org.springframework.beans.factory.support.StaticListableBeanFactory;

/** An {@link Engine} that has one service only. */
public final class EngineStandIn {

    private EngineStandIn() {}

    public static Engine with(Object service) {
        Object engine = Proxy.newProxyInstance(
                ProcessEngine.class.getClassLoader(), new Class<?>[] {ProcessEngine.class}, (_, _, _) -> service);
        return new Engine(new StaticListableBeanFactory(Map.of("engine", engine)).getBeanProvider(ProcessEngine.class));
    }
}
