use faultline_studio::design::{Design, Item, Kind};

use crate::design::{example, item, small};

pub fn wiring(design: &Design) -> String {
    let ids = (0..design.connections.len()).map(|index| design.id(Item::Connection(index)));
    ids.collect::<Vec<_>>().join(" ")
}

fn small_with(kinds: &[Kind]) -> Design {
    kinds
        .iter()
        .fold(small(), |design, &kind| design.add(kind).unwrap().0)
}

#[test]
fn each_kind_goes_to_its_usual_place_and_removing_it_undoes_that() {
    for (kind, expected) in [
        (Kind::Clients, "Users.Shop Shop.A Visitors.Shop"),
        (Kind::Service, "Users.Shop Shop.Service Service.A"),
        (
            Kind::Balancer,
            "Users.LoadBalancer Shop.A LoadBalancer.Shop",
        ),
        (Kind::Database, "Users.Shop Shop.A Shop.B"),
        (Kind::Outside, "Users.Shop Shop.A Shop.PaymentProvider"),
        (Kind::Cache, "Users.Shop Shop.A Shop.Cache"),
        (
            Kind::Router,
            "Users.Shop Shop.ShardRouter ShardRouter.A ShardRouter.B",
        ),
        (
            Kind::Queue,
            "Users.Shop Shop.A Shop.Queue Queue.Consumer Consumer.A",
        ),
        (Kind::Limiter, "Users.RateLimiter Shop.A RateLimiter.Shop"),
        (
            Kind::Breaker,
            "Users.Shop Shop.CircuitBreaker CircuitBreaker.A",
        ),
    ] {
        let (design, part) = small().add(kind).unwrap();
        assert_eq!(wiring(&design), expected);
        assert_eq!(design.remove(part).unwrap(), small(), "{kind:?}");
    }
}

#[test]
fn a_connection_offers_only_what_makes_sense_there() {
    use Kind::*;
    let shop = example("shop");
    let offers = |id| shop.offers(item(&shop, id));
    assert_eq!(
        offers("Customers.LoadBalancer"),
        [Service, Limiter, Breaker]
    );
    assert_eq!(
        offers("Shop.ShardRouter"),
        [Service, Database, Queue, Limiter, Breaker, Outside]
    );
    assert_eq!(offers("ShardRouter.A"), [Database]);
    assert_eq!(offers("Shop.Cache"), []);
    for connection in [0, 1].map(Item::Connection) {
        assert_eq!(
            small().insert(Cache, connection).unwrap().0,
            small_with(&[Cache])
        );
    }
}

#[test]
fn a_part_with_no_place_says_what_to_do_instead() {
    let why = |kinds, kind| small_with(kinds).add(kind).unwrap_err().message;
    let bare = small().remove(1).unwrap();
    assert!(
        bare.add(Kind::Database)
            .unwrap_err()
            .message
            .contains("Add a service")
    );
    assert!(why(&[Kind::Router], Kind::Router).contains("Add a database"));
    assert!(why(&[Kind::Balancer], Kind::Balancer).contains("add instances"));
    assert!(why(&[Kind::Cache], Kind::Cache).contains("add nodes"));
}

#[test]
fn new_shards_are_set_up_like_the_first() {
    let design = small()
        .with_parameters(&[("A.replicas", "2"), ("Shop.A.timeout", "80ms")])
        .unwrap();
    let (design, _) = design.add(Kind::Router).unwrap();
    let (design, shard) = design.add(Kind::Database).unwrap();
    assert_eq!(
        design.parts[shard].machine_names().collect::<Vec<_>>(),
        ["C1", "C2", "C3"]
    );
    let link = design.values(item(&design, "ShardRouter.C"));
    assert_eq!(link.span("timeout").to_string(), "80ms");
}

#[test]
fn a_limiter_covers_every_group_unless_it_is_put_on_one_connection() {
    let shared = "Users.RateLimiter Shop.A Visitors.RateLimiter RateLimiter.Shop";
    assert_eq!(wiring(&small_with(&[Kind::Clients, Kind::Limiter])), shared);
    let (design, limiter) = small_with(&[Kind::Clients])
        .insert(Kind::Limiter, Item::Connection(2))
        .unwrap();
    assert_eq!(
        wiring(&design),
        "Users.Shop Shop.A Visitors.RateLimiter RateLimiter.Shop"
    );
    assert!(design.targets(0).contains(&limiter));
    assert_eq!(wiring(&design.connect(0, limiter).unwrap()), shared);
}

#[test]
fn removing_a_part_also_removes_parts_that_only_served_it() {
    let design = small_with(&[Kind::Balancer, Kind::Cache, Kind::Breaker]);
    assert_eq!(
        wiring(&design.remove(1).unwrap()),
        "Users.CircuitBreaker CircuitBreaker.A"
    );
    assert_eq!(
        wiring(&design.remove(2).unwrap()),
        "Users.LoadBalancer LoadBalancer.Shop"
    );
    assert_eq!(small_with(&[Kind::Queue]).remove(4).unwrap(), small());
    assert_eq!(small_with(&[Kind::Cache]).disconnect(2).unwrap(), small());
    assert_eq!(
        small().remove(2).unwrap().add(Kind::Database).unwrap().0,
        small()
    );
    assert!(small().remove(0).unwrap_err().message.contains("clients"));
    assert!(small().remove(9).unwrap_err().message.contains("no longer"));
}

#[test]
fn any_name_gives_machines_that_a_command_can_name() {
    for (name, machine) in [
        ("order service", "orderService1"),
        ("Ann’s shop", "AnnsShop1"),
        ("Web 2", "Web2_1"),
        ("42", "Service42_1"),
        ("Магазин", "Магазин1"),
        ("注文を受け付けるサービス", "注文を受け付ける1"),
        ("🛒", "Service1"),
        ("<b>\"x\" # \\ a.b|c", "bXABC1"),
    ] {
        let design = small().rename(1, name).unwrap();
        assert_eq!(design.parts[1].machine_name(0), machine);
        assert_eq!(
            Design::parse(&design.to_toml()).unwrap().parts[1].name,
            name
        );
    }
    for name in [
        "",
        " ",
        "users",
        "A1",
        "a!",
        "two\nlines",
        "a\u{202e}b",
        &"x".repeat(41),
    ] {
        assert!(small().rename(1, name).is_err(), "{name:?}");
    }
}

#[test]
fn a_balancer_goes_on_the_connection_that_bypasses_the_other() {
    let design = small_with(&[Kind::Balancer, Kind::Clients]);
    let place = item(&design, "Visitors.LoadBalancer");
    let (design, limiter) = design.insert(Kind::Limiter, place).unwrap();
    let shop = design.parts_of(Kind::Service).next().unwrap();
    let bypassing = design.connect(limiter, shop).unwrap();
    let wiring = wiring(&bypassing.add(Kind::Balancer).unwrap().0);
    assert!(
        wiring.ends_with("RateLimiter.LoadBalancerB LoadBalancerB.Shop"),
        "{wiring}"
    );
}

#[test]
fn a_part_goes_elsewhere_if_its_usual_place_would_break_a_rule() {
    let design = example("three-zones");
    let balancer = 1;
    let shop = 2;
    let (design, other) = design.branch(shop, Kind::Service).unwrap();
    let call = design.connections.iter().position(|call| call.to == other);
    let design = design.connect(balancer, other).unwrap();
    let design = design.disconnect(call.unwrap()).unwrap();
    // The balancer's two services would then share no store.
    assert!(design.insert(Kind::Database, Item::Part(other)).is_err());
    let (design, added) = design.add(Kind::Database).unwrap();
    assert!(design.reached_from(shop)[added]);
}

#[test]
fn an_inserted_service_uses_every_instance_wherever_it_goes() {
    let shop = example("shop");
    let mut tried = 0;
    for place in shop.items() {
        let Ok((design, part)) = shop.insert(Kind::Service, place) else {
            continue;
        };
        for call in design.incoming(part) {
            let is_balanced = matches!(design.ends(call).0, Kind::Balancer | Kind::Queue);
            assert!(is_balanced || design.link(call).spread, "{place:?}");
            tried += 1;
        }
    }
    assert!(tried > 3);
    let (design, last) = small().branch(1, Kind::Service).unwrap();
    let (design, part) = design.insert(Kind::Service, Item::Part(last)).unwrap();
    assert!(design.link(design.connection(last, part).unwrap()).spread);
}
