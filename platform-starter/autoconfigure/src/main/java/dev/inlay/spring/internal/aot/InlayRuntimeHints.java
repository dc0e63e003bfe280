package dev.inlay.spring.internal.aot;

import dev.inlay.component.ComponentFactory;
import dev.inlay.component.ComponentFactorySource;
import dev.inlay.spring.internal.BlockingClients;
import dev.inlay.spring.internal.datasource.DataSourceBeans;
import dev.inlay.spring.internal.modules.ModuleCheck;
import dev.inlay.spring.internal.redis.RedisConnectionProperties;
import java.sql.Connection;
import java.util.List;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.ExecutableMode;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.aot.hint.TypeReference;
import org.springframework.boot.context.properties.bind.BindableRuntimeHintsRegistrar;
import org.springframework.util.ClassUtils;

/** What Inlay itself reads, or finds by name, in every application. */
final class InlayRuntimeHints implements RuntimeHintsRegistrar {

    /** Each pattern names its folder, because a star matches subfolders only in Spring 6. */
    private static final List<String> RESOURCES = List.of(
            "META-INF/inlay/*",
            "META-INF/services/dev.inlay.*",
            "db/inlay/mysql/*.sql",
            "db/inlay/postgresql/*.sql",
            "dev/inlay/internal/component/*.txt",
            "dev/inlay/component/postgres/*.sql",
            "dev/inlay/component/redis/internal/*.lua");

    @Override
    public void registerHints(RuntimeHints hints, @Nullable ClassLoader classes) {
        RESOURCES.forEach(hints.resources()::registerPattern);
        BlockingClients.methods().forEach(method -> hints.reflection().registerMethod(method, ExecutableMode.INVOKE));
        addProviders(ComponentFactory.class, hints, classes);
        addProviders(ComponentFactorySource.class, hints, classes);
        for (String name : List.of(
                "mysql.internal.MySqlClusterStoreFactory",
                "postgres.internal.PostgresClusterStoreFactory",
                "postgres.internal.PostgresSocketFactory",
                "postgres.internal.PostgresTlsFactory")) {
            hints.reflection()
                    .registerTypeIfPresent(
                            classes, "dev.inlay.component." + name, MemberCategory.INVOKE_DECLARED_CONSTRUCTORS);
        }
        hints.reflection()
                .registerTypeIfPresent(classes, "org.sqlite.SQLiteJDBCLoader", MemberCategory.INVOKE_PUBLIC_METHODS);
        DataSourceBeans.INSPECTED_TYPES.forEach(name -> hints.reflection()
                .registerTypeIfPresent(
                        classes, name, MemberCategory.INVOKE_DECLARED_METHODS, MemberCategory.INVOKE_PUBLIC_METHODS));
        hints.proxies()
                .registerJdkProxy(
                        TypeReference.of(Connection.class),
                        TypeReference.of("dev.inlay.spring.internal.transaction.TimeLimitedDataSource$Discardable"));
        if (ClassUtils.isPresent("org.springframework.web.servlet.DispatcherServlet", classes)) {
            hints.proxies().registerJdkProxy(TypeReference.of("jakarta.servlet.http.HttpServletRequest"));
        }
        if (ClassUtils.isPresent(ModuleCheck.REDIS, classes)) {
            BindableRuntimeHintsRegistrar.forTypes(RedisConnectionProperties.class)
                    .registerHints(hints, classes);
        }
    }

    private static void addProviders(Class<?> service, RuntimeHints hints, @Nullable ClassLoader classes) {
        ServiceLoader.load(service, classes).stream()
                .forEach(provider ->
                        hints.reflection().registerType(provider.type(), MemberCategory.INVOKE_DECLARED_CONSTRUCTORS));
    }
}
