package io.quiesce.runs;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.function.Predicate;
import org.camunda.bpm.engine.IdentityService;
import org.springframework.stereotype.Component;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/**
 * Restricts the run pages to the groups that operate or review runs. Users who may deploy can also open the front page,
 * which lists the files that are not deployed.
 */
@Component
final class OnlyOnlookers implements WebMvcConfigurer {

    private final IdentityService identity;

    OnlyOnlookers(IdentityService identity) {
        this.identity = identity;
    }

    @Override
    public void addInterceptors(InterceptorRegistry registry) {
        registry.addInterceptor(new Only(
                        visitor -> visitor.mayLook() || visitor.mayDeploy(),
                        "Only operators, approvers, auditors, editors and administrators may look at this page."))
                .addPathPatterns("/");
        registry.addInterceptor(new Only(
                        Visitor::mayLook, "Only operators, approvers, auditors and administrators may look at runs."))
                .addPathPatterns("/runs", "/runs.csv", "/runs/**", "/in-advance/**");
    }

    private final class Only implements HandlerInterceptor {

        private final Predicate<Visitor> may;
        private final String otherwise;

        Only(Predicate<Visitor> may, String otherwise) {
            this.may = may;
            this.otherwise = otherwise;
        }

        @Override
        public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler) {
            if (!may.test(Visitor.of(identity))) {
                throw RunRefused.notAllowed(otherwise);
            }
            return true;
        }
    }
}
