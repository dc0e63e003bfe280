/**
 * Actor classes of the application: finds them, creates their objects with beans, and registers them with the runtime.
 */
@NullMarked
package dev.inlay.spring.internal.actor;

import org.jspecify.annotations.NullMarked;
