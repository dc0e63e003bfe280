/** Servers that several modules of tests start. Not API. */
@NullMarked
package dev.inlay.testkit.internal.server;

import org.jspecify.annotations.NullMarked;
