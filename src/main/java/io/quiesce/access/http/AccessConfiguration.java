package io.quiesce.access.http;

import static jakarta.servlet.DispatcherType.ASYNC;
import static jakarta.servlet.DispatcherType.ERROR;
import static jakarta.servlet.DispatcherType.FORWARD;

import io.quiesce.access.AccessSettings;
import io.quiesce.access.AllTasks;
import io.quiesce.access.CommentsOfVisibleTasks;
import io.quiesce.access.EngineRules;
import io.quiesce.access.IdentityChanges;
import io.quiesce.access.InitialLogins;
import io.quiesce.access.LoginsFile;
import io.quiesce.access.PasswordLogins;
import io.quiesce.access.PasswordRules;
import io.quiesce.access.QueriesWithoutCode;
import io.quiesce.access.Rights;
import io.quiesce.access.StatisticsFilter;
import io.quiesce.access.WorkGroup;
import io.quiesce.access.directory.DirectoryAccounts;
import io.quiesce.access.directory.LoginEvents;
import io.quiesce.access.directory.OidcLogin;
import io.quiesce.access.tokens.TokenUse;
import io.quiesce.access.tokens.Tokens;
import io.quiesce.core.api.Routes;
import io.quiesce.core.basics.ServiceAccounts;
import io.quiesce.core.refusal.RefusalBody;
import io.quiesce.record.audit.AuditEvent;
import io.quiesce.record.audit.AuditKind;
import io.quiesce.record.audit.AuditLog;
import io.quiesce.run.lock.ClusterRules;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Set;
import java.util.stream.Stream;
import org.camunda.bpm.engine.AuthorizationService;
import org.camunda.bpm.engine.IdentityService;
import org.camunda.bpm.engine.ProcessEngine;
import org.camunda.bpm.engine.ProcessEngines;
import org.camunda.bpm.engine.authorization.Groups;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.security.autoconfigure.web.servlet.SecurityFilterProperties;
import org.springframework.boot.servlet.filter.OrderedFormContentFilter;
import org.springframework.boot.servlet.filter.OrderedRequestContextFilter;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpStatus;
import org.springframework.security.authentication.ProviderManager;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configurers.AbstractHttpConfigurer;
import org.springframework.security.config.annotation.web.configurers.ExceptionHandlingConfigurer;
import org.springframework.security.config.annotation.web.configurers.HeadersConfigurer.FrameOptionsConfig;
import org.springframework.security.config.annotation.web.configurers.HeadersConfigurer.HstsConfig;
import org.springframework.security.config.annotation.web.configurers.SessionManagementConfigurer.SessionFixationConfigurer;
import org.springframework.security.config.http.SessionCreationPolicy;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.access.AccessDeniedHandler;
import org.springframework.security.web.access.intercept.AuthorizationFilter;
import org.springframework.security.web.authentication.HttpStatusEntryPoint;
import org.springframework.security.web.authentication.www.BasicAuthenticationFilter;
import org.springframework.security.web.header.writers.ReferrerPolicyHeaderWriter.ReferrerPolicy;
import org.springframework.security.web.servlet.util.matcher.PathPatternRequestMatcher;
import org.springframework.security.web.util.matcher.OrRequestMatcher;
import org.springframework.security.web.util.matcher.RequestMatcher;
import org.springframework.web.filter.RelativeRedirectFilter;

/**
 * Defines which URLs need which kind of login.
 *
 * <p>The first of five filter chains that matches decides. Chain 1 is the REST interface (Basic, no session). Chain 2
 * is open: Camunda's pages with their own login, assets, and the lab in lab mode. Chain 3 is our own pages (session or
 * Basic). Chain 4 is monitoring (liveness and readiness are open, the rest needs Basic). Chain 5 denies everything
 * else. A token can replace Basic, but cannot change users, groups, tenants or rights through the REST interface.
 *
 * <p>Use {@link PathPatternRequestMatcher}: a plain string matches only Spring's own servlet and misses Camunda's.
 * Error and forward dispatches pass, since a refused error page leaves Tasklist blank.
 */
@Configuration(proxyBeanMethods = false)
class AccessConfiguration {

    /** Our pages use no inline scripts or styles, and load nothing from other origins. */
    private static final String CONTENT_SECURITY = "default-src 'none'; script-src 'self'; style-src 'self';"
            + " img-src 'self' data:; font-src 'self'; connect-src 'self'; form-action 'self'; base-uri 'none';"
            + " frame-ancestors 'self'";

    private static final String[] OUR_PAGES = {
        "/",
        "/runs",
        "/runs.csv",
        "/runs/**",
        "/notices/**",
        "/in-advance/**",
        "/audit/**",
        "/audit.csv",
        "/audit.json",
        "/releases/**",
        "/runbooks/**",
        "/holds/**",
        "/bar",
        "/manual/**",
        "/questions",
        "/start/**",
        "/power-failure",
        "/readiness",
        "/clusters/**",
        "/tokens/**",
        "/accounts/**",
        Routes.ROOT + "/**",
        "/login",
        OidcLogin.BEGIN,
        OidcLogin.CALLBACK,
        "/logout"
    };

    private static final RequestMatcher PROBES = paths("/actuator/health/liveness", "/actuator/health/readiness");

    /** Users, groups and rights in the engine's REST interface, with and without the name of the engine. */
    private static final RequestMatcher LOGINS = paths(Stream.of("/engine-rest/", "/engine-rest/engine/*/")
            .flatMap(root ->
                    Stream.of("user", "group", "tenant", "authorization").map(part -> root + part + "/**"))
            .toArray(String[]::new));

    /** The groups that may view runs. */
    private static final String[] VIEWER_GROUPS = {
        WorkGroup.OPERATOR.id(),
        WorkGroup.APPROVER.id(),
        WorkGroup.AUDITOR.id(),
        WorkGroup.ADMINISTRATOR.id(),
        Groups.CAMUNDA_ADMIN
    };

    @Bean
    static EngineRules engineRules(ObjectProvider<ClusterRules> rules, ObjectProvider<AuditLog> audit) {
        return new EngineRules(rules::getObject, audit::getObject);
    }

    @Bean
    static QueriesWithoutCode queriesWithoutCode() {
        return new QueriesWithoutCode();
    }

    @Bean
    static CommentsOfVisibleTasks commentsOfVisibleTasks() {
        return new CommentsOfVisibleTasks();
    }

    @Bean
    static PasswordRules passwordRules(BeanFactory beans) {
        return new PasswordRules(beans);
    }

    @Bean
    EngineLogin engineLogin(
            IdentityService identities,
            Tokens tokens,
            PasswordLogins passwords,
            DirectoryAccounts accounts,
            LoginEvents events) {
        return new EngineLogin(identities, tokens, passwords, accounts, events);
    }

    /**
     * Sets up the built-in groups, revokes their unlisted rights, narrows the groups of doubtfully joined accounts, and
     * creates the Tasklist filter and the initial logins. Runs before the first request: without an administrator,
     * Camunda's setup page lets anybody create one.
     */
    @Bean
    SmartInitializingSingleton firstPeople(
            ProcessEngine engine, AuditLog audit, AccessSettings settings, DirectoryAccounts accounts) {
        return () -> {
            IdentityService identities = engine.getIdentityService();
            Rights rights = new Rights(identities, engine.getAuthorizationService());
            rights.establish().forEach(revoked -> audit.record(IdentityChanges.BY_QUIESCE.revoked(revoked)));
            rights.establishGroup(Groups.CAMUNDA_ADMIN, "Camunda administrators", "the same as Administrators");
            rights.establishGroup(ServiceAccounts.GROUP, "Service accounts", "programs; never one of two people");
            rights.letEverybodyRead(AllTasks.establish(engine.getFilterService(), engine.getTaskService()));
            accounts.regroupDoubtfulAccounts();
            InitialLogins initialLogins = new InitialLogins(
                    identities, engine.getManagementService(), LoginsFile.orTerminal(settings.loginsFile()));
            if (settings.lab()) {
                initialLogins.establishLab(settings.resetAdmin());
            } else {
                initialLogins.establishAdministrator(settings.resetAdmin());
            }
        };
    }

    /** Runs before Spring Security, so that a login knows its client's address. Jersey's own would run after it. */
    @Bean
    OrderedRequestContextFilter requestContextFilter() {
        return new OrderedRequestContextFilter();
    }

    /** Refuses oversized request bodies with 413. Runs before any filter that reads the body. */
    @Bean
    FilterRegistrationBean<BodyLimit> bodyLimit() {
        var filter = new FilterRegistrationBean<>(new BodyLimit());
        filter.setOrder(Ordered.HIGHEST_PRECEDENCE);
        return filter;
    }

    @Bean
    FilterRegistrationBean<MalformedParameters> malformedParameters() {
        var filter = new FilterRegistrationBean<>(new MalformedParameters());
        filter.setOrder(Ordered.HIGHEST_PRECEDENCE);
        return filter;
    }

    /**
     * Limits concurrent requests and refuses deployments by users who may not deploy. Runs right after Spring Security,
     * which has found the login and has not read the body.
     */
    @Bean
    FilterRegistrationBean<Admission> admission(ObjectProvider<ProcessEngine> engine, ObjectProvider<AuditLog> audit) {
        var filter = new FilterRegistrationBean<>(new Admission(engine::getObject, audit::getObject));
        filter.setOrder(SecurityFilterProperties.DEFAULT_FILTER_ORDER + 1);
        return filter;
    }

    /** Replaces Spring's filter, which would read the form of a PUT or DELETE before {@link #admission}. */
    @Bean
    OrderedFormContentFilter formContentFilter() {
        OrderedFormContentFilter filter = new OrderedFormContentFilter();
        filter.setOrder(SecurityFilterProperties.DEFAULT_FILTER_ORDER + 2);
        return filter;
    }

    @Bean
    FilterRegistrationBean<SessionLimits> sessionLimits() {
        var filter = new FilterRegistrationBean<>(new SessionLimits(ProcessEngines.NAME_DEFAULT));
        filter.setOrder(SecurityFilterProperties.DEFAULT_FILTER_ORDER - 1);
        return filter;
    }

    /** Makes redirects relative, so that they work behind any proxy, whatever its scheme and port. */
    @Bean
    FilterRegistrationBean<RelativeRedirectFilter> redirects() {
        RelativeRedirectFilter relative = new RelativeRedirectFilter();
        relative.setRedirectStatus(HttpStatus.FOUND);
        var filter = new FilterRegistrationBean<>(relative);
        filter.setOrder(Ordered.HIGHEST_PRECEDENCE);
        return filter;
    }

    /**
     * Makes the content security policy of a Camunda page match that page's nonce. Runs before the filters of Camunda's
     * pages and of Spring Security.
     */
    @Bean
    FilterRegistrationBean<PageNonceFilter> pageNonce() {
        var filter = new FilterRegistrationBean<>(new PageNonceFilter());
        filter.addUrlPatterns("/camunda/app/*");
        filter.setOrder(Ordered.HIGHEST_PRECEDENCE);
        return filter;
    }

    @Bean
    FilterRegistrationBean<PlainRefusals> plainRefusals() {
        var filter = new FilterRegistrationBean<>(new PlainRefusals());
        filter.addUrlPatterns("/camunda/api/engine/*");
        return filter;
    }

    /**
     * Zeroes Camunda's statistics for users who may not view runs. Runs after Spring Security's filters, which identify
     * the caller of the REST interface.
     */
    @Bean
    FilterRegistrationBean<StatisticsFilter> numbersOfRuns(
            IdentityService identities, AuthorizationService authorizations) {
        var filter = new FilterRegistrationBean<>(new StatisticsFilter(identities, authorizations));
        filter.addUrlPatterns("/engine-rest/*", "/camunda/api/*");
        return filter;
    }

    @Bean
    @Order(1)
    SecurityFilterChain rest(
            HttpSecurity http, EngineLogin login, IdentityService identities, OpenStreams streams, AuditLog audit)
            throws Exception {
        return withBasicLogin(http, login, LoginEntryPoint.REST)
                .securityMatcher(paths("/engine-rest/**"))
                .exceptionHandling(refused -> refused.accessDeniedHandler(refuseToken(audit)))
                .authorizeHttpRequests(requests -> requests.dispatcherTypeMatchers(ERROR, FORWARD)
                        .permitAll()
                        .requestMatchers(AccessConfiguration::changesLoginsByToken)
                        .denyAll()
                        .anyRequest()
                        .authenticated())
                .addFilterAfter(new EngineIdentityFilter(identities, streams), AuthorizationFilter.class)
                .build();
    }

    @Bean
    @Order(2)
    SecurityFilterChain open(
            HttpSecurity http, AccessSettings settings, ProcessEngine engine, EngineLogin login, LoginEvents events)
            throws Exception {
        Stream<String> always = Stream.of("/camunda/**", "/camunda", "/assets/**", "/favicon.ico", "/error");
        Stream<String> inLab = settings.lab() ? Stream.of("/lab", "/lab/**") : Stream.empty();
        return stateless(http)
                .securityMatcher(paths(Stream.concat(always, inLab).toArray(String[]::new)))
                // Camunda's pages set their own content security policy, and cache by themselves
                .headers(headers ->
                        headers.frameOptions(FrameOptionsConfig::sameOrigin).cacheControl(cache -> cache.disable()))
                .exceptionHandling(AccessConfiguration::answerNotFound)
                .authorizeHttpRequests(requests -> requests
                        // Camunda's setup page creates the first administrator; we do that at startup
                        .requestMatchers(paths("/camunda/app/*/*/setup/**", "/camunda/api/admin/setup/**"))
                        .denyAll()
                        .anyRequest()
                        .permitAll())
                .addFilterBefore(new SecureCookieFilter(), AuthorizationFilter.class)
                .addFilterBefore(new SessionEndFilter(engine, login, events), AuthorizationFilter.class)
                .addFilterBefore(new PageTokenFilter(), AuthorizationFilter.class)
                .build();
    }

    @Bean
    @Order(3)
    SecurityFilterChain pages(
            HttpSecurity http,
            EngineLogin login,
            IdentityService identities,
            OpenStreams streams,
            ProcessEngine engine,
            LoginEvents events)
            throws Exception {
        return withBasicLogin(http, login, LoginEntryPoint.PAGES)
                .securityMatcher(paths(OUR_PAGES))
                .headers(headers -> headers.frameOptions(FrameOptionsConfig::sameOrigin)
                        .contentSecurityPolicy(policy -> policy.policyDirectives(CONTENT_SECURITY))
                        // not the default no-referrer: with it a browser hides the Origin of our own forms
                        .referrerPolicy(referrer -> referrer.policy(ReferrerPolicy.SAME_ORIGIN)))
                // an ending event stream is dispatched once more, after its response is committed
                .authorizeHttpRequests(requests -> requests.dispatcherTypeMatchers(ERROR, FORWARD, ASYNC)
                        .permitAll()
                        .requestMatchers(paths("/login", OidcLogin.BEGIN, OidcLogin.CALLBACK, "/logout", "/bar"))
                        .permitAll()
                        .anyRequest()
                        .authenticated())
                .addFilterBefore(new SameOriginFilter(), BasicAuthenticationFilter.class)
                .addFilterBefore(new SessionEndFilter(engine, login, events), BasicAuthenticationFilter.class)
                .addFilterAfter(new WebappSessionFilter(login, engine.getName()), BasicAuthenticationFilter.class)
                .addFilterAfter(new EngineIdentityFilter(identities, streams), AuthorizationFilter.class)
                .build();
    }

    /**
     * Liveness and readiness need no login and thus no database, so they answer during an outage too. A request with a
     * wrong password is still refused.
     */
    @Bean
    @Order(4)
    SecurityFilterChain monitoring(HttpSecurity http, EngineLogin login) throws Exception {
        return withBasicLogin(http, login, LoginEntryPoint.REST)
                .securityMatcher(paths("/actuator/health", "/actuator/health/**", "/actuator/prometheus"))
                .exceptionHandling(refused -> refused.accessDeniedHandler((request, response, why) -> RefusalBody.write(
                        response,
                        HttpStatus.FORBIDDEN,
                        "Only operators, approvers, auditors and administrators may view this.")))
                .authorizeHttpRequests(requests -> requests.dispatcherTypeMatchers(ERROR, FORWARD)
                        .permitAll()
                        .requestMatchers(AccessConfiguration::isProbe)
                        .permitAll()
                        .anyRequest()
                        .hasAnyAuthority(VIEWER_GROUPS))
                .build();
    }

    @Bean
    @Order(5)
    SecurityFilterChain nothingElse(HttpSecurity http) throws Exception {
        return stateless(http)
                .exceptionHandling(AccessConfiguration::answerNotFound)
                .authorizeHttpRequests(requests -> requests.dispatcherTypeMatchers(ERROR, FORWARD)
                        .permitAll()
                        .anyRequest()
                        .denyAll())
                .build();
    }

    /**
     * Leaves sessions to Camunda's login, which renews them. Spring Security neither creates sessions nor stores
     * anything in them. It must not change the session id on each request, because parallel requests use the old id.
     */
    private static HttpSecurity stateless(HttpSecurity http) throws Exception {
        return http.csrf(AbstractHttpConfigurer::disable)
                // HSTS would cover every port of the host, including other applications; a proxy may send it
                .headers(headers -> headers.httpStrictTransportSecurity(HstsConfig::disable))
                .requestCache(AbstractHttpConfigurer::disable)
                .logout(AbstractHttpConfigurer::disable)
                .sessionManagement(sessions -> sessions.sessionCreationPolicy(SessionCreationPolicy.STATELESS)
                        .sessionFixation(SessionFixationConfigurer::none));
    }

    private static HttpSecurity withBasicLogin(HttpSecurity http, EngineLogin login, LoginEntryPoint loginEntryPoint)
            throws Exception {
        return stateless(http)
                // without a parent, which would try a wrong password a second time
                .authenticationManager(new ProviderManager(login))
                .httpBasic(basic -> basic.authenticationEntryPoint(loginEntryPoint))
                .addFilterAfter(new BearerFilter(login, loginEntryPoint), BasicAuthenticationFilter.class)
                .exceptionHandling(refused -> refused.authenticationEntryPoint(loginEntryPoint));
    }

    /** By creating a user or setting a password, a token's holder could keep access after its revocation. */
    private static boolean changesLoginsByToken(HttpServletRequest request) {
        return !Set.of("GET", "HEAD", "OPTIONS").contains(request.getMethod())
                && LOGINS.matches(request)
                && TokenUse.of(SecurityContextHolder.getContext().getAuthentication())
                        .isPresent();
    }

    private static AccessDeniedHandler refuseToken(AuditLog audit) {
        String why = "A token cannot change users, passwords, groups or rights. Log in with your password.";
        return (request, response, denied) -> {
            audit.recordAtOnce(AuditEvent.of(AuditKind.REFUSED, request.getRemoteUser(), "Was refused: " + why)
                    .with("request", request.getMethod() + " " + request.getRequestURI()));
            RefusalBody.write(response, HttpStatus.FORBIDDEN, why);
        };
    }

    private static void answerNotFound(ExceptionHandlingConfigurer<HttpSecurity> refused) {
        refused.authenticationEntryPoint(new HttpStatusEntryPoint(HttpStatus.NOT_FOUND))
                .accessDeniedHandler((request, response, why) -> response.setStatus(HttpStatus.NOT_FOUND.value()));
    }

    /** Spring Boot lets the parameter {@code path} select another part of the health (CVE-2026-59413). */
    private static boolean isProbe(HttpServletRequest request) {
        return PROBES.matches(request) && request.getParameter("path") == null;
    }

    private static RequestMatcher paths(String... patterns) {
        return new OrRequestMatcher(Stream.of(patterns)
                .<RequestMatcher>map(PathPatternRequestMatcher.withDefaults()::matcher)
                .toList());
    }
}
