/**
 * Dynamic configuration: settings that are kept in a store such as Redis or PostgreSQL, and that can change while the
 * application runs.
 *
 * <p>The auto-configured {@link dev.inlay.configuration.ConfigurationClient} reads items from a configured store, which
 * is named {@code configstore} here:
 *
 * <pre>{@code
 * Map<String, ConfigurationItem> items = configuration.blocking().get("configstore", "order-limit", "currency");
 * }</pre>
 *
 * <p>The client can also subscribe to changes. Alternatively, {@code spring.config.import} makes the items of a store
 * available as Spring properties. {@link dev.inlay.configuration.ConfigurationStore} is for the authors of new stores.
 * The guide is {@code docs/configuration.md}.
 */
@NullMarked
package dev.inlay.configuration;

import org.jspecify.annotations.NullMarked;
