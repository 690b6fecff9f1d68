package io.quiesce.web.rest;

import io.quiesce.core.api.Refusal;
import io.quiesce.core.api.Routes;
import io.quiesce.web.visitor.Visitor;
import io.swagger.v3.core.converter.ModelConverters;
import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.PathItem;
import io.swagger.v3.oas.models.info.Info;
import io.swagger.v3.oas.models.media.Content;
import io.swagger.v3.oas.models.media.JsonSchema;
import io.swagger.v3.oas.models.media.MediaType;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.oas.models.responses.ApiResponse;
import io.swagger.v3.oas.models.responses.ApiResponses;
import io.swagger.v3.oas.models.security.SecurityRequirement;
import io.swagger.v3.oas.models.security.SecurityScheme;
import io.swagger.v3.oas.models.servers.Server;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springdoc.core.configuration.SpringDocConfiguration;
import org.springdoc.core.customizers.OpenApiCustomizer;
import org.springdoc.core.properties.SpringDocConfigProperties;
import org.springdoc.core.utils.SpringDocUtils;
import org.springdoc.webmvc.api.OpenApiWebMvcResource;
import org.springdoc.webmvc.core.configuration.SpringDocWebMvcConfiguration;
import org.springframework.beans.BeanUtils;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.http.converter.autoconfigure.HttpMessageConvertersAutoConfiguration;
import org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.boot.webmvc.autoconfigure.WebMvcAutoConfiguration;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.util.ClassUtils;
import org.springframework.web.bind.annotation.RestController;

/** Has springdoc describe the real controllers of the API. They need no services for that. */
final class OpenApi {

    private static final String REFUSAL = "#/components/schemas/Refusal";

    private OpenApi() {}

    static String describe() {
        SpringDocUtils.getConfig().addRequestWrapperToIgnore(Visitor.class);
        StringBuilder json = new StringBuilder();
        new WebApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(
                        JacksonAutoConfiguration.class,
                        HttpMessageConvertersAutoConfiguration.class,
                        WebMvcAutoConfiguration.class,
                        SpringDocConfigProperties.class,
                        SpringDocConfiguration.class,
                        SpringDocWebMvcConfiguration.class))
                .withPropertyValues(
                        "springdoc.paths-to-match=" + Routes.ROOT + "/**",
                        "springdoc.default-produces-media-type=application/json",
                        "springdoc.auto-tag-classes=false",
                        "springdoc.override-with-generic-response=false",
                        "springdoc.writer-with-default-pretty-printer=true",
                        "springdoc.writer-with-order-by-keys=true")
                .withBean(OpenAPI.class, OpenApi::head)
                .withBean(OpenApiCustomizer.class, () -> OpenApi::complete)
                .withInitializer(context -> classesIn("io.quiesce.web.rest", "io.quiesce.access.tokens")
                        .filter(type -> type.isAnnotationPresent(RestController.class))
                        .forEach(type ->
                                context.getBeanFactory().registerSingleton(type.getName(), withoutServices(type))))
                .run(context -> json.append(new String(
                        context.getBean(OpenApiWebMvcResource.class)
                                .openapiJson(new MockHttpServletRequest(), "", Locale.ROOT),
                        StandardCharsets.UTF_8)));
        return json + "\n";
    }

    private static OpenAPI head() {
        return new OpenAPI()
                .info(
                        new Info()
                                .title("Quiesce")
                                .version("1")
                                .description(
                                        "Later releases may add fields to the answers. A request with an unknown field is refused."))
                .addServersItem(new Server().url("/"))
                .schemaRequirement(
                        "token",
                        new SecurityScheme().type(SecurityScheme.Type.HTTP).scheme("bearer"))
                .schemaRequirement(
                        "password",
                        new SecurityScheme().type(SecurityScheme.Type.HTTP).scheme("basic"))
                .addSecurityItem(new SecurityRequirement().addList("token"))
                .addSecurityItem(new SecurityRequirement().addList("password"));
    }

    private static void complete(OpenAPI api) {
        ModelConverters.getInstance(true).read(Refusal.class).forEach(api.getComponents()::addSchemas);
        api.getPaths()
                .forEach((path, item) -> item.readOperationsMap().forEach((method, operation) -> {
                    Stream.ofNullable(operation.getParameters())
                            .flatMap(List::stream)
                            .filter(parameter -> parameter.getSchema() == null)
                            .forEach(parameter -> parameter.schema(new JsonSchema().types(Set.of("string"))));
                    ApiResponses answers = operation.getResponses();
                    boolean changes = method != PathItem.HttpMethod.GET;
                    if (operation.getRequestBody() != null || path.equals(Routes.RUNS)) {
                        answers.addApiResponse("400", refusal("A value is missing or wrong."));
                    }
                    answers.addApiResponse("401", refusal("The login is missing or was refused."));
                    answers.addApiResponse("403", refusal("Your groups do not allow this."));
                    if (path.contains("{") || (changes && path.equals(Routes.RUNS))) {
                        answers.addApiResponse("404", refusal("There is no such thing."));
                    }
                    if (operation.getRequestBody() != null) {
                        answers.addApiResponse("409", refusal("This is not possible now."));
                    }
                    answers.addApiResponse("4XX", refusal("Another refusal, such as 429 after many wrong passwords."));
                }));
        classesIn("io.quiesce.core.api")
                .filter(Class::isRecord)
                .forEach(
                        type -> markNulls(type, api.getComponents().getSchemas().get(type.getSimpleName())));
    }

    private static ApiResponse refusal(String meaning) {
        return new ApiResponse()
                .description(meaning)
                .content(new Content()
                        .addMediaType("application/json", new MediaType().schema(new JsonSchema().$ref(REFUSAL))));
    }

    /** springdoc does not read JSpecify's annotations. */
    private static void markNulls(Class<?> type, Schema<?> schema) {
        for (RecordComponent component : type.getRecordComponents()) {
            Schema<?> field = schema.getProperties().get(component.getName());
            if (!component.getAnnotatedType().isAnnotationPresent(Nullable.class)) {
                schema.addRequiredItem(component.getName());
            } else if (field.get$ref() == null) {
                field.addType("null");
            } else {
                schema.addProperty(
                        component.getName(),
                        new JsonSchema()
                                .description(field.getDescription())
                                .addOneOfItem(new JsonSchema().$ref(field.get$ref()))
                                .addOneOfItem(new JsonSchema().types(Set.of("null"))));
            }
        }
    }

    private static Stream<Class<?>> classesIn(String... packages) {
        var scanner = new ClassPathScanningCandidateComponentProvider(false);
        scanner.addIncludeFilter(
                (type, reader) -> !type.getResource().getDescription().contains("test-classes"));
        return Stream.of(packages)
                .flatMap(name -> scanner.findCandidateComponents(name).stream())
                .map(found -> ClassUtils.resolveClassName(found.getBeanClassName(), null));
    }

    private static Object withoutServices(Class<?> controller) {
        Constructor<?> constructor = controller.getDeclaredConstructors()[0];
        return BeanUtils.instantiateClass(constructor, new Object[constructor.getParameterCount()]);
    }
}
