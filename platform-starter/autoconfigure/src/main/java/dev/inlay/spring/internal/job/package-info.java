/** Takes durable methods away from Spring's scheduler. */
@NullMarked
package dev.inlay.spring.internal.job;

import org.jspecify.annotations.NullMarked;
