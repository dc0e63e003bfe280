package dev.inlay.spring.internal.imports;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.config.ConfigData;
import org.springframework.boot.context.config.ConfigDataLoader;
import org.springframework.boot.context.config.ConfigDataLoaderContext;
import org.springframework.boot.context.config.ConfigDataLocation;
import org.springframework.boot.context.config.ConfigDataLocationResolver;
import org.springframework.boot.context.config.ConfigDataLocationResolverContext;
import org.springframework.boot.context.config.ConfigDataResource;
import org.springframework.core.env.MapPropertySource;

/**
 * Accepts the locations that begin with {@code inlay:}, and marks their place in the order of the property sources with an empty one.
 * {@link ImportListener} reads the stores: at this time, the files of profiles, which may describe them, have not been read yet.
 */
final class ImportResolver
        implements ConfigDataLocationResolver<ImportResolver.Location>, ConfigDataLoader<ImportResolver.Location> {

    /** Followed by the location in the name of the empty source. */
    static final String MARK = "Place of the import ";

    @Override
    public boolean isResolvable(ConfigDataLocationResolverContext context, ConfigDataLocation location) {
        return location.hasPrefix("inlay:");
    }

    @Override
    public List<Location> resolve(ConfigDataLocationResolverContext context, ConfigDataLocation location) {
        return List.of(new Location(location.toString()));
    }

    @Override
    public ConfigData load(ConfigDataLoaderContext context, Location location) {
        return new ConfigData(List.of(new MapPropertySource(MARK + location, Map.of())));
    }

    static final class Location extends ConfigDataResource {

        private final String text;

        Location(String text) {
            this.text = text;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Location location && text.equals(location.text);
        }

        @Override
        public int hashCode() {
            return text.hashCode();
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
