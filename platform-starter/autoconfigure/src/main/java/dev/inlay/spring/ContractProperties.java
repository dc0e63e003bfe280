package dev.inlay.spring;

import org.jspecify.annotations.Nullable;

/**
 * Settings for stored work that meets changed code.
 *
 * @param strict Whether stored work waits if a field or parameter looks renamed, if a value does not fit its new type, or if a
 *     rollback would drop a value. Otherwise it runs, and causes a warning. Defaults to false, but to true with inlay.defaults=3.
 */
public record ContractProperties(@Nullable Boolean strict) {

    static final ContractProperties DEFAULTS = new ContractProperties(null);
}
