package io.ngrid.console.auth;

import io.ngrid.spi.admin.Role;

/** An authenticated user with their highest role. */
public record User(String name, Role role) {}
