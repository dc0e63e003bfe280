package dev.inlay.spring.internal.store;

import dev.inlay.component.AppIdentity;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.internal.cluster.move.DataLocationException;
import dev.inlay.internal.sql.SqlProduct;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.spring.InlayProperties;
import dev.inlay.spring.InlayProperties.Cluster.Store;
import dev.inlay.spring.internal.LateLookup;
import dev.inlay.spring.internal.datasource.DataSourceBeans;
import dev.inlay.spring.internal.runtime.RuntimePropertiesMapper;
import dev.inlay.spring.internal.start.Deployment;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeansException;
import org.springframework.context.ApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.jndi.JndiObjectFactoryBean;
import org.springframework.util.ClassUtils;

/** Decides whether the application forms a cluster, and whether local files may be its default stores. */
public final class StoreChoice {

    public static final String NO_CLUSTER = "To keep Inlay's data out of that database, set inlay.cluster.store=none.";

    private final InlayProperties properties;
    private final Deployment deployment;
    private final Supplier<StorageUse> use;
    private final @Nullable Store cluster;

    /** Whether the application would form a cluster if its beans stored anything. */
    private final boolean hasUnusedDatabase;

    /** Before there are beans, only the properties count. */
    public StoreChoice(InlayProperties properties, Deployment deployment) {
        this(properties, deployment, () -> new StorageUse(Set.of(), Set.of()), null);
    }

    /** @param database that of the application, unless the properties say where the data is */
    private StoreChoice(
            InlayProperties properties, Deployment deployment, Supplier<StorageUse> use, @Nullable Store database) {
        this.properties = properties;
        this.deployment = deployment;
        this.use = use;
        InlayProperties.Cluster settings = properties.cluster();
        this.hasUnusedDatabase = database != null
                && settings.role() != InlayProperties.Cluster.Role.CLIENT
                && settings.moveFrom() == null
                && use.get().storesNothing();
        Store chosen = settings.store() == null && !hasUnusedDatabase ? database : settings.store();
        this.cluster = properties.isolated() || chosen == Store.NONE ? null : chosen;
    }

    /** Creates the application's {@code DataSource}, unless the properties say where the data is. */
    public static StoreChoice of(InlayProperties properties, AppIdentity app, ApplicationContext context) {
        Deployment deployment = Deployment.of(context.getEnvironment(), context.getClassLoader());
        RuntimePropertiesMapper mapper = new RuntimePropertiesMapper(
                properties, context.getEnvironment(), new StoreChoice(properties, deployment));
        Supplier<StorageUse> use = new LateLookup<>(() -> StorageUse.of(context, mapper.configuredUse(app)));
        // The applications of inlay run reach each other's events through the file, whichever databases they have.
        boolean isLocalRun = mapper.hasControlPlane() && deployment.isDevelopment();
        if (properties.isolated() || properties.cluster().store() != null || isLocalRun) {
            return new StoreChoice(properties, deployment, use, null);
        }
        Store database = mapper.hasChosenFiles() ? null : databaseOf(context, use);
        boolean isLocal = database != null && mapper.hasLocalActorStore(app);
        return new StoreChoice(properties, deployment, use, isLocal ? null : database);
    }

    private static @Nullable Store databaseOf(ApplicationContext context, Supplier<StorageUse> use) {
        Environment environment = context.getEnvironment();
        try {
            Store ofJdbc = ofDataSource(context);
            if (ofJdbc != null) {
                return ofJdbc;
            }
        } catch (InvalidComponentException e) {
            if (use.get().storesNothing()) {
                return null;
            }
            throw new DataLocationException(
                    "Inlay keeps its data in the application's database, but " + e.getMessage() + ".", NO_CLUSTER, e);
        }
        boolean hasR2dbc = ClassUtils.isPresent("io.r2dbc.spi.ConnectionFactory", context.getClassLoader())
                && environment.getProperty("spring.r2dbc.url", "").matches("r2dbcs?:(\\w+:)*postgres(ql)?://.*");
        return hasR2dbc ? Store.POSTGRESQL : null;
    }

    /** @throws InvalidComponentException if the kind of database cannot be told */
    private static @Nullable Store ofDataSource(ApplicationContext context) {
        Predicate<SqlProduct> isMain;
        try {
            // Spring knows the type of its product only afterwards.
            var unused = context.getBeansOfType(JndiObjectFactoryBean.class, false, false);
            Set<SqlProduct> found = Stream.of(SqlProduct.POSTGRESQL, SqlProduct.MYSQL)
                    .filter(product -> new DataSourceBeans(context, product).isMainDatabase())
                    .collect(Collectors.toSet());
            if (found.size() > 1) {
                throw new InvalidComponentException("it has both PostgreSQL and MySQL " + DataSourceBeans.CURE);
            }
            isMain = found::contains;
        } catch (BeansException dependsOnInlay) {
            String url = urlOfProperties(context.getEnvironment(), dependsOnInlay);
            isMain = product -> product.hasUrl(url);
        }
        if (isMain.test(SqlProduct.POSTGRESQL)) {
            return Store.POSTGRESQL;
        }
        return isMain.test(SqlProduct.MYSQL) ? Store.MYSQL : null;
    }

    private static String urlOfProperties(Environment environment, BeansException failure) {
        String url = environment.getProperty(
                "spring.datasource.hikari.jdbc-url", environment.getProperty("spring.datasource.url", ""));
        if (url.isEmpty()) {
            throw new InvalidComponentException(
                    "its DataSource cannot be created before Inlay (cure: set spring.datasource.url): "
                            + ErrorMessages.of(failure.getMostSpecificCause()),
                    failure);
        }
        return url;
    }

    /** The database of the cluster; null if there is none. */
    public @Nullable Store cluster() {
        return cluster;
    }

    /** Whether no property has asked for the {@link #cluster}. */
    public boolean isAutomatic() {
        return cluster != null && properties.cluster().store() == null;
    }

    public Deployment deployment() {
        return deployment;
    }

    public boolean isDevelopment() {
        return deployment.isDevelopment();
    }

    /** The first call reads the class files of the beans. */
    public StorageUse use() {
        return use.get();
    }

    /** A call that the beans do not show must fail, or its data would be left behind when the application forms its cluster. */
    public boolean allowsOtherDefaults() {
        return !hasUnusedDatabase || isDevelopment();
    }

    /** Whether local files are the last default, although no property has chosen them. */
    public boolean allowsFiles() {
        return deployment.place() == null && !properties.kubernetes().enabled() && allowsOtherDefaults();
    }
}
