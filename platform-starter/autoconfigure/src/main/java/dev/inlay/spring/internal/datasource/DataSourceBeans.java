package dev.inlay.spring.internal.datasource;

import dev.inlay.component.InvalidComponentException;
import dev.inlay.internal.sql.ConnectionSource;
import dev.inlay.internal.sql.SqlProduct;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.spring.InlayDataSource;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.context.ApplicationContext;

/** Chooses among the application's {@code DataSource} beans. Creates those that it looks at. */
public final class DataSourceBeans {

    /** What this package reads by reflection, for native images. */
    public static final List<String> INSPECTED_TYPES = List.of(
            DataSourceWrappers.ROUTER,
            LoginReader.HIKARI,
            LoginReader.TOMCAT,
            LoginReader.DBCP,
            DruidLogin.POOL,
            BeanSource.PHYSICAL_CONNECTION,
            BeanSource.MYSQL_CONNECTION,
            BeanSource.MARIADB_CONNECTION,
            "com.zaxxer.hikari.HikariConfig",
            "com.zaxxer.hikari.HikariCredentialsProvider",
            "org.postgresql.ds.PGSimpleDataSource");

    private static final Logger LOG = LoggerFactory.getLogger(DataSourceBeans.class);
    public static final String CURE =
            "(cure: put @InlayDataSource on the one DataSource bean whose database Inlay is to use)";

    private final ApplicationContext context;
    private final SqlProduct product;

    /** The primary one is first. */
    private final List<String> names;

    /** @param product the kind of database that is wanted */
    public DataSourceBeans(ApplicationContext context, SqlProduct product) {
        this.product = product;
        this.context = context;
        this.names = Arrays.stream(
                        BeanFactoryUtils.beanNamesForTypeIncludingAncestors(context, DataSource.class, false, false))
                .filter(name -> !ScopedProxyUtils.isScopedTarget(name))
                .sorted(Comparator.comparing(name -> !isPrimary(name)))
                .toList();
    }

    private boolean isPrimary(String name) {
        return definitionOf(name) instanceof BeanDefinition definition && definition.isPrimary();
    }

    private @Nullable BeanDefinition definitionOf(String name) {
        return context.getAutowireCapableBeanFactory() instanceof ConfigurableListableBeanFactory beans
                        && beans.containsBeanDefinition(name)
                ? beans.getBeanDefinition(name)
                : null;
    }

    private boolean isQualified(String name) {
        return Stream.of(name, ScopedProxyUtils.getTargetBeanName(name))
                .anyMatch(each -> context.containsBean(each)
                        && context.findAnnotationOnBean(each, InlayDataSource.class, false) != null);
    }

    /**
     * The one with {@link InlayDataSource}; null if none has it.
     *
     * @throws InvalidComponentException if several have it, or if it is of another database
     */
    public @Nullable ConnectionSource qualified() {
        BeanSource source = single(
                names.stream().filter(this::isQualified).map(this::defaultOf).toList());
        if (source != null && !source.mayFit()) {
            throw new InvalidComponentException("the DataSource '" + source.name()
                    + "' has @InlayDataSource, but its URL is not one of " + product.displayName() + " " + CURE);
        }
        return source == null ? null : source.prepared();
    }

    /**
     * The primary one if it is of the wanted kind, or else the only such one; null if there is none.
     *
     * @throws InvalidComponentException if there are several
     */
    public @Nullable ConnectionSource primaryOrOnly() {
        BeanSource source = single(fittingAmong(names.stream().filter(this::isPrimary)));
        if (source == null) {
            source = single(fittingAmong(names.stream()));
        }
        return source == null ? null : source.prepared();
    }

    /**
     * Whether the application's own database is of the wanted kind: that of the qualified bean, or else of the primary one, or else of any
     * that Spring injects without a qualifier.
     *
     * @throws InvalidComponentException if that cannot be told
     */
    public boolean isMainDatabase() {
        if (names.isEmpty()) {
            return false;
        }
        return Stream.<Predicate<String>>of(this::isQualified, this::isPrimary, this::isDefaultCandidate)
                .map(rank -> names.stream().filter(rank).toList())
                .filter(beans -> !beans.isEmpty())
                .limit(1)
                .flatMap(List::stream)
                .map(this::defaultOf)
                .anyMatch(BeanSource::fits);
    }

    private boolean isDefaultCandidate(String name) {
        return !(definitionOf(name) instanceof AbstractBeanDefinition definition) || definition.isDefaultCandidate();
    }

    private List<BeanSource> fittingAmong(Stream<String> beans) {
        return beans.map(this::defaultOf).filter(BeanSource::mayFit).toList();
    }

    private static @Nullable BeanSource single(List<BeanSource> sources) {
        if (sources.size() > 1) {
            throw new InvalidComponentException("the application has several DataSource beans for Inlay: "
                    + sources.stream().map(BeanSource::name).toList() + " " + CURE);
        }
        return sources.isEmpty() ? null : sources.get(0);
    }

    private BeanSource defaultOf(String name) {
        try {
            return new BeanSource(name, product, targetsOf(name).get(0));
        } catch (BeansException e) {
            throw e;
        } catch (RuntimeException e) {
            throw new InvalidComponentException(
                    "the DataSource '" + name + "' has no default database: " + ErrorMessages.of(e) + " " + CURE, e);
        }
    }

    /** The bean or routing target that logs in as the properties say; null if there is none. No other one may be used: the data is there. */
    public @Nullable ConnectionSource sameAs(String url, Map<String, String> properties) {
        Predicate<BeanSource> isSame = source -> source.isSameAs(url, properties);
        Optional<BeanSource> same = sources(1)
                .filter(isSame.and(source -> source.hasUrl(url)))
                .findFirst()
                .or(() -> sources(1).filter(isSame).findFirst())
                // Tenants come and go, so the schema of one must not matter.
                .or(() -> sources(Long.MAX_VALUE)
                        .filter(isSame.and(source -> source.hasUrl(url) && source.hasSchemaOfUrl()))
                        .findFirst());
        if (same.isEmpty() && !names.isEmpty()) {
            LOG.warn(
                    "Inlay connects to PostgreSQL with the properties spring.datasource.*, because it finds their URL and user in none of the DataSource beans {}."
                            + " What only a bean has, such as a schema or a rotated password, does not apply (cure: put @InlayDataSource on a bean that leads to the same database, and that does not depend on a client of Inlay)",
                    names);
        }
        return same.map(source -> source.ignoringMissingSchema().prepared()).orElse(null);
    }

    private Stream<BeanSource> sources(long targetsOfEachBean) {
        return names.stream()
                .flatMap(name -> ifReadable(name, () -> targetsOf(name))
                        .flatMap(List::stream)
                        .limit(targetsOfEachBean)
                        .flatMap(target -> ifReadable(name, () -> new BeanSource(name, product, target))));
    }

    /** A bean may depend on the runtime, and a router on a tenant. */
    private static <T> Stream<T> ifReadable(String name, Supplier<T> read) {
        try {
            return Stream.of(read.get());
        } catch (RuntimeException e) {
            LOG.debug("The DataSource '{}' cannot be read", name, e);
            return Stream.empty();
        }
    }

    private List<Supplier<@Nullable DataSource>> targetsOf(String name) {
        DataSource bean = context.getBean(name, DataSource.class);
        DataSource inner = DataSourceWrappers.innermost(bean);
        return DataSourceWrappers.isA(inner, DataSourceWrappers.ROUTER)
                ? SpringDataSources.targets(inner)
                : List.of(() -> bean);
    }
}
