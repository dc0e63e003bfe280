/** Servers and response bodies of Reactor Netty. */
@NullMarked
package dev.inlay.internal.network.http;

import org.jspecify.annotations.NullMarked;
