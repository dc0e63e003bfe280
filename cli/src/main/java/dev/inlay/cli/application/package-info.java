/** What the commands share that manage an application through its API. */
@NullMarked
package dev.inlay.cli.application;

import org.jspecify.annotations.NullMarked;
