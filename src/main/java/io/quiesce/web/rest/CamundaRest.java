package io.quiesce.web.rest;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.quiesce.runbooks.deploy.Replacement;
import io.quiesce.runbooks.release.Replacements;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.Filter;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.camunda.bpm.engine.ProcessEngine;
import org.camunda.bpm.engine.rest.dto.repository.DeploymentWithDefinitionsDto;
import org.camunda.bpm.engine.rest.exception.ExceptionHandler;
import org.camunda.bpm.engine.rest.exception.ProcessEngineExceptionHandler;
import org.camunda.bpm.engine.rest.exception.RestExceptionHandler;
import org.camunda.bpm.engine.rest.filter.CacheControlFilter;
import org.camunda.bpm.engine.rest.filter.EmptyBodyFilter;
import org.camunda.bpm.engine.rest.impl.CamundaRestResources;
import org.camunda.bpm.engine.rest.impl.FetchAndLockContextListener;
import org.camunda.bpm.spring.boot.starter.property.CamundaBpmProperties;
import org.camunda.bpm.spring.boot.starter.rest.CamundaJerseyResourceConfig;
import org.glassfish.jersey.jackson.JacksonFeature;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.jersey.autoconfigure.JerseyApplicationPath;
import org.springframework.boot.web.servlet.ServletContextInitializer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Sets up {@code /engine-rest}. Camunda's own configuration needs classes that Spring Boot 4 has moved. */
@Configuration(proxyBeanMethods = false)
class CamundaRest {

    /**
     * Omits Jersey's exception mappers, which answer malformed JSON in plain text. If they were registered beside
     * Camunda's, chance would decide which one answers.
     */
    static final class Resources extends CamundaJerseyResourceConfig {

        @Override
        protected void registerCamundaRestResources() {
            registerClasses(CamundaRestResources.getResourceClasses());
            Set<Class<?>> providers = new HashSet<>(CamundaRestResources.getConfigurationClasses());
            // EngineMistakes takes their place
            providers.removeAll(
                    Set.of(ExceptionHandler.class, ProcessEngineExceptionHandler.class, RestExceptionHandler.class));
            registerClasses(providers);
            register(JacksonFeature.withoutExceptionMappers());
        }
    }

    @Bean
    CamundaJerseyResourceConfig engineRestResources(Replacements replacements, ObjectProvider<ProcessEngine> engine) {
        Resources resources = new Resources();
        resources.register(new DeploymentAnswer(replacements));
        resources.register(new EngineMistakes(engine::getObject));
        return resources;
    }

    /** Answers the long polls for external tasks. */
    @Bean
    FetchAndLockContextListener fetchAndLock() {
        return new FetchAndLockContextListener();
    }

    /** The filters run after ours, so that no body is read before the login. */
    @Bean
    ServletContextInitializer engineRestFilters(JerseyApplicationPath path, CamundaBpmProperties settings) {
        return context -> {
            settings.getRestApi().getFetchAndLock().getInitParams().forEach(context::setInitParameter);
            for (Filter filter : List.of(new EmptyBodyFilter(), new CacheControlFilter())) {
                context.addFilter("engineRest" + filter.getClass().getSimpleName(), filter)
                        .addMappingForUrlPatterns(EnumSet.of(DispatcherType.REQUEST), true, path.getUrlMapping());
            }
        };
    }

    /** Adds the field {@code warnings} to the engine's answer if a deployment replaces a released edit. */
    static final class DeploymentAnswer implements ContainerResponseFilter {

        public record WithWarnings(@JsonUnwrapped DeploymentWithDefinitionsDto deployment, List<Warning> warnings) {}

        /** @param release the path of the page on which an approver releases the version */
        public record Warning(String message, String runbook, List<String> removedSteps, String release) {

            static Warning of(Replacement replacement) {
                return new Warning(
                        replacement.sentence(),
                        replacement.runbook(),
                        replacement.replaced().removedSteps(),
                        "/releases/" + replacement.digest());
            }
        }

        private final Replacements replacements;

        DeploymentAnswer(Replacements replacements) {
            this.replacements = replacements;
        }

        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            if (response.getEntity() instanceof DeploymentWithDefinitionsDto deployment
                    && deployment.getDeployedProcessDefinitions() != null) {
                List<Warning> warnings = deployment.getDeployedProcessDefinitions().keySet().stream()
                        .flatMap(version -> replacements.find(version).stream())
                        .map(Warning::of)
                        .toList();
                if (!warnings.isEmpty()) {
                    response.setEntity(new WithWarnings(deployment, warnings));
                }
            }
        }
    }
}
