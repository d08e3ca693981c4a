package io.ngrid.itests.processes.shop;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.KryoSerializable;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;

/** An element that makes its bundle import Kryo. The ID is transient, so it arrives only if NGrid uses the same Kryo classes. */
public final class Order implements KryoSerializable {
    private transient String id;

    public Order() {
        this("");
    }

    Order(String id) {
        this.id = id;
    }

    String id() {
        return id;
    }

    @Override
    public void write(Kryo kryo, Output output) {
        output.writeString(id);
    }

    @Override
    public void read(Kryo kryo, Input input) {
        id = input.readString();
    }
}
