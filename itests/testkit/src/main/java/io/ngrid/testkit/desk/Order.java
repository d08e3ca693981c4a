package io.ngrid.testkit.desk;

/** A queue element whose class is private to the consumer bundle. */
public final class Order {
    private String customer = "";
    private int amount;

    private Order() {}

    /** Creates an order. */
    public Order(String customer, int amount) {
        this.customer = customer;
        this.amount = amount;
    }

    @Override
    public String toString() {
        return customer + ":" + amount;
    }
}
