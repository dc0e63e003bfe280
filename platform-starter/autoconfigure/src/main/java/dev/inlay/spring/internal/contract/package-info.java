/** Publishes what the application stores and handles. Not API. */
@NullMarked
package dev.inlay.spring.internal.contract;

import org.jspecify.annotations.NullMarked;
