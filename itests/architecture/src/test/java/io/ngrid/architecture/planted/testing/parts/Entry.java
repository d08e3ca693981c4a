package io.ngrid.architecture.planted.testing.parts;

import org.osgi.service.component.annotations.Component;

/** A root, which uses other classes only in ways that ArchUnit does not record. */
@Component
public class Entry {
    int limit(Object value) {
        return ((Cast) value) == null ? 0 : Constants.LIMIT;
    }
}

class Cast {}

class Constants {
    static final int LIMIT = 7;

    private Constants() {}
}

class OnlyTested {
    Entry entry = new Entry();
}

class Ping {
    Pong pong = new Pong();
}

class Pong {
    Class<?> ping = Ping.class;
}
