package io.quiesce.web.visitor;

import io.quiesce.core.api.Routes;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import org.camunda.bpm.engine.IdentityService;
import org.jspecify.annotations.Nullable;
import org.springframework.core.MethodParameter;
import org.springframework.stereotype.Component;
import org.springframework.web.bind.support.WebDataBinderFactory;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.method.support.HandlerMethodArgumentResolver;
import org.springframework.web.method.support.ModelAndViewContainer;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/** Checks who may view our pages, and passes the logged-in {@link Visitor} to the methods of controllers. */
@Component
record Visitors(IdentityService identity, RunAccess runAccess)
        implements WebMvcConfigurer, HandlerMethodArgumentResolver {

    /** Editors may open the front page: it lists what is not deployed or released. */
    @Override
    public void addInterceptors(InterceptorRegistry registry) {
        registry.addInterceptor(requiring(Privilege.SEE_FRONT_PAGE))
                .addPathPatterns("/", "/runbooks/**", "/releases/**", Routes.RELEASES + "/**");
        registry.addInterceptor(runAccess)
                .addPathPatterns(
                        "/runs",
                        "/runs.csv",
                        "/runs/**",
                        "/in-advance/**",
                        "/holds/**",
                        "/clusters/*",
                        "/questions",
                        "/start/**",
                        "/readiness")
                .addPathPatterns(Routes.RUNS + "/**", Routes.CLUSTERS + "/**");
        registry.addInterceptor(requiring(Privilege.SEE_AUDIT))
                .addPathPatterns("/audit/**", "/audit.csv", "/audit.json");
    }

    private HandlerInterceptor requiring(Privilege privilege) {
        return new HandlerInterceptor() {
            @Override
            public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler) {
                Visitor.of(identity).require(privilege);
                return true;
            }
        };
    }

    @Override
    public void addArgumentResolvers(List<HandlerMethodArgumentResolver> resolvers) {
        resolvers.add(this);
    }

    @Override
    public boolean supportsParameter(MethodParameter parameter) {
        return parameter.getParameterType() == Visitor.class;
    }

    @Override
    public Visitor resolveArgument(
            MethodParameter parameter,
            @Nullable ModelAndViewContainer model,
            NativeWebRequest request,
            @Nullable WebDataBinderFactory binders) {
        return Visitor.of(identity);
    }
}
