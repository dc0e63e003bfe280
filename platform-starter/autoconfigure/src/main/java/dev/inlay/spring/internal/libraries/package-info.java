/** Names conflicts between the versions of gRPC and protobuf that the build of an application has chosen. */
@NullMarked
package dev.inlay.spring.internal.libraries;

import org.jspecify.annotations.NullMarked;
