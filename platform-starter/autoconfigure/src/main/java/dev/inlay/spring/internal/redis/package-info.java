/**
 * Auto-configuration of the Inlay runtime.
 */
@NullMarked
package dev.inlay.spring.internal.redis;

import org.jspecify.annotations.NullMarked;
