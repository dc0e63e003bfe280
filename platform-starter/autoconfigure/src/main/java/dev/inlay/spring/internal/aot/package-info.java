/** The hints for a native image, which Spring's ahead-of-time processing collects. Not API. */
@NullMarked
package dev.inlay.spring.internal.aot;

import org.jspecify.annotations.NullMarked;
