//! Lamport's mutex, with the states and steps of `../../lamport.ts`.

use stateright::{Model, Property};
use std::collections::VecDeque;

const NODES: usize = 3;

#[derive(Clone, Debug, Hash, PartialEq)]
enum Message {
    Request(u8),
    Ack,
    Release,
}

#[derive(Clone, Debug, Hash, PartialEq)]
struct Node {
    clock: u8,
    /// The clock of each node's open request, or 0.
    requests: Vec<u8>,
    acks: Vec<bool>,
    is_inside: bool,
}

#[derive(Clone, Debug, Hash, PartialEq)]
pub struct State {
    nodes: Vec<Node>,
    links: Vec<VecDeque<Message>>,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Action {
    Request(usize),
    Receive { from: usize, to: usize },
    Enter(usize),
    Leave(usize),
}

pub struct Mutex {
    pub max_clock: u8,
}

fn others(id: usize) -> impl Iterator<Item = usize> {
    (0..NODES).filter(move |&other| other != id)
}

fn link(from: usize, to: usize) -> usize {
    from * NODES + to
}

fn broadcast(state: &mut State, from: usize, message: Message) {
    for to in others(from) {
        state.links[link(from, to)].push_back(message.clone());
    }
}

fn may_enter(Node { requests, acks, .. }: &Node, id: usize) -> bool {
    let precedes = |other: usize| requests[other] == 0 || (requests[id], id) < (requests[other], other);
    acks.iter().all(|&ack| ack) && others(id).all(precedes)
}

impl Model for Mutex {
    type State = State;
    type Action = Action;

    fn init_states(&self) -> Vec<State> {
        let node = Node {
            clock: 1,
            requests: vec![0; NODES],
            acks: vec![false; NODES],
            is_inside: false,
        };
        vec![State {
            nodes: vec![node; NODES],
            links: vec![VecDeque::new(); NODES * NODES],
        }]
    }

    fn actions(&self, state: &State, actions: &mut Vec<Action>) {
        for (id, node) in state.nodes.iter().enumerate() {
            if node.requests[id] == 0 {
                actions.push(Action::Request(id));
            }
            if node.is_inside {
                actions.push(Action::Leave(id));
            } else if may_enter(node, id) {
                actions.push(Action::Enter(id));
            }
            for from in others(id) {
                match state.links[link(from, id)].front() {
                    None => {}
                    Some(&Message::Request(clock)) if node.clock.max(clock) >= self.max_clock => {}
                    Some(_) => actions.push(Action::Receive { from, to: id }),
                }
            }
        }
    }

    fn next_state(&self, state: &State, action: Action) -> Option<State> {
        let mut next = state.clone();
        match action {
            Action::Request(id) => {
                let node = &mut next.nodes[id];
                let clock = node.clock;
                node.requests[id] = clock;
                node.acks.fill(false);
                node.acks[id] = true;
                broadcast(&mut next, id, Message::Request(clock));
            }
            Action::Receive { from, to } => {
                let node = &mut next.nodes[to];
                match next.links[link(from, to)].pop_front()? {
                    Message::Ack => node.acks[from] = true,
                    Message::Release => node.requests[from] = 0,
                    Message::Request(clock) => {
                        node.requests[from] = clock;
                        node.clock = node.clock.max(clock) + 1;
                        next.links[link(to, from)].push_back(Message::Ack);
                    }
                }
            }
            Action::Enter(id) => next.nodes[id].is_inside = true,
            Action::Leave(id) => {
                let node = &mut next.nodes[id];
                node.is_inside = false;
                node.requests[id] = 0;
                node.acks.fill(false);
                broadcast(&mut next, id, Message::Release);
            }
        }
        Some(next)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        vec![Property::always("mutex", |_, state: &State| {
            state.nodes.iter().filter(|node| node.is_inside).count() <= 1
        })]
    }
}
