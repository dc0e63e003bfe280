/** {@code inlay workflow}: manages the workflows of an application through the HTTP API of its runtime. */
@NullMarked
package dev.inlay.cli.workflow;

import org.jspecify.annotations.NullMarked;
