package dev.inlay.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.aot.hint.predicate.RuntimeHintsPredicates.proxies;
import static org.springframework.aot.hint.predicate.RuntimeHintsPredicates.reflection;
import static org.springframework.aot.hint.predicate.RuntimeHintsPredicates.resource;

import dev.inlay.binding.Binding;
import dev.inlay.testkit.internal.Proxies;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aot.generate.GenerationContext;
import org.springframework.aot.hint.ExecutableHint;
import org.springframework.aot.hint.ExecutableMode;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.aot.hint.TypeReference;
import org.springframework.beans.factory.aot.AotServices;
import org.springframework.beans.factory.aot.BeanFactoryInitializationAotProcessor;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.util.ClassUtils;

/** The hints for a native image. No test builds one. */
@Tag("slow")
class RuntimeHintsTests {

    private static final String SHOP = "com.example.reactive.shop.Shop";
    private static final RuntimeHints HINTS = new RuntimeHints();

    record Message(String text) {}

    abstract static class Receiver<T> {

        @Binding("queue")
        void receive(List<T> messages) {}
    }

    static class MessageReceiver extends Receiver<Message> {}

    @BeforeAll
    static void collectTheHintsOfInlay() {
        ClassLoader classes = RuntimeHintsTests.class.getClassLoader();
        DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
        AutoConfigurationPackages.register(beans, "com.example.reactive");
        beans.registerBeanDefinition("shop", new RootBeanDefinition(type(SHOP)));
        beans.registerBeanDefinition("receiver", new RootBeanDefinition(MessageReceiver.class));
        // Spring's own implementation has another constructor in each generation.
        GenerationContext generation = Proxies.proxy(GenerationContext.class, (proxy, method, arguments) -> HINTS);

        ofInlay(RuntimeHintsRegistrar.class).forEach(registrar -> registrar.registerHints(HINTS, classes));
        ofInlay(BeanFactoryInitializationAotProcessor.class)
                .forEach(processor -> processor.processAheadOfTime(beans).applyTo(generation, null));
    }

    @Test
    void everyResourceOfTheRuntimeAndTheComponentsIsIncluded() throws IOException {
        List<Path> modules =
                new ArrayList<>(List.of(Path.of("../../../runtime"), Path.of("../../../platform-starter/boot3")));
        try (Stream<Path> components = Files.list(Path.of("../../../components"))) {
            components.forEach(modules::add);
        }
        List<String> names = new ArrayList<>();
        for (Path module : modules) {
            Path root = module.resolve("src/main/resources");
            try (Stream<Path> files = Files.exists(root) ? Files.walk(root) : Stream.empty()) {
                files.filter(Files::isRegularFile)
                        .forEach(file ->
                                names.add(root.relativize(file).toString().replace('\\', '/')));
            }
        }

        assertThat(names)
                .contains("dev/inlay/internal/component/types.txt", "dev/inlay/component/redis/internal/set.lua")
                .filteredOn(name -> !name.endsWith("BlockHoundIntegration"))
                .allMatch(name -> resource().forResource(name).test(HINTS));
    }

    @Test
    void whatInlayFindsByNameCanBeCreatedAndCalled() {
        assertThat(List.of("PostgresStateStoreFactory", "PostgresClusterStoreFactory"))
                .allMatch(name -> has(
                        "dev.inlay.component.postgres.internal." + name, MemberCategory.INVOKE_DECLARED_CONSTRUCTORS));
        assertThat(has("org.sqlite.SQLiteJDBCLoader", MemberCategory.INVOKE_PUBLIC_METHODS))
                .isTrue();
        assertThat(HINTS)
                .matches(
                        reflection().onType(type("dev.inlay.spring.internal.redis.RedisConnectionProperties$Sentinel")))
                .matches(proxies()
                        .forInterfaces(
                                TypeReference.of(Connection.class),
                                TypeReference.of(
                                        "dev.inlay.spring.internal.transaction.TimeLimitedDataSource$Discardable")));
    }

    @Test
    void actorsCanBeCreatedAndCalledThroughTheirInterfaces() {
        assertThat(has(SHOP + "$CartActor", MemberCategory.INVOKE_DECLARED_CONSTRUCTORS))
                .isTrue();
        assertThat(callableMethods(SHOP + "$CartActor")).contains("add", "expire");
        assertThat(HINTS).matches(proxies().forInterfaces(type(SHOP + "$Cart")));
        assertThat(callableMethods(SHOP + "$Item")).contains("name");
        assertThat(callableMethods(SHOP + "$Size")).contains("items");
        assertThat(callableMethods(SHOP + "$Contents")).contains("names");
    }

    @Test
    void anExchangeInterfaceCanBeImplemented() {
        assertThat(HINTS)
                .matches(proxies().forInterfaces(AopProxyUtils.completeJdkProxyInterfaces(type(SHOP + "$Self"))));
        assertThat(callableMethods(SHOP + "$Secret")).contains("text");
    }

    @Test
    void methodsForTopicsJobsAndBindingsCanBeCalledWithTheirValues() {
        assertThat(callableMethods(SHOP)).containsExactlyInAnyOrder("onOrder", "report");
        assertThat(callableMethods(Receiver.class.getName())).contains("receive");
        assertThat(callableMethods(SHOP + "$Order")).contains("product");
        assertThat(callableMethods(SHOP + "$Report")).contains("title");
        assertThat(callableMethods(Message.class.getName())).contains("text");
    }

    private static <T> Stream<T> ofInlay(Class<T> service) {
        return AotServices.factories().load(service).stream()
                .filter(each -> each.getClass().getName().startsWith("dev.inlay."));
    }

    private static boolean has(String type, MemberCategory members) {
        return reflection().onType(type(type)).withMemberCategory(members).test(HINTS);
    }

    /** The predicate for a method has another name in each generation. */
    private static Stream<String> callableMethods(String type) {
        assertThat(HINTS).matches(reflection().onType(type(type)), "has hints for " + type);
        return HINTS.reflection()
                .getTypeHint(type(type))
                .methods()
                .filter(method -> method.getMode() == ExecutableMode.INVOKE)
                .map(ExecutableHint::getName);
    }

    private static Class<?> type(String name) {
        return ClassUtils.resolveClassName(name, null);
    }
}
