/* Reports the node's membership list and latest rumors to the observer. */
#include "base/check.h"
#include "protocols/gossip/state.h"

#include <string.h>

enum { VIEW_MEMBERS = 1024, VIEW_NEWS = 64 };

static void fill_member_view(const struct gossip *node, const struct member *member,
                             Gossip__MemberView *v)
{
    gossip__member_view__init(v);
    v->member = member->id;
    v->state = member->state;
    v->generation = member->generation;
    v->incarnation = member->incarnation;
    v->name.data = (uint8_t *)(uintptr_t)member->name;
    v->name.len = strnlen(member->name, NAME_SIZE);
    v->until_ns = member->state == MEMBER_FORGOTTEN ? member->banned_until : 0;
    const struct suspicion *suspicion =
        member->state == MEMBER_SUSPECTED ? suspicion_find(node, member->id) : NULL;
    if (suspicion) {
        v->accusers = suspicion->n_accusers;
        v->until_ns = suspicion->deadline;
    }
}

void gossip_view(const void *core, struct out *out)
{
    const struct gossip *node = core;
    Gossip__NodeView v = GOSSIP__NODE_VIEW__INIT;
    v.health = node->health;
    v.joined = node->joined;
    v.news = node->n_rumors;
    uint32_t members = node->n_members < VIEW_MEMBERS ? node->n_members : VIEW_MEMBERS;
    uint32_t news = node->n_rumors < VIEW_NEWS ? node->n_rumors : VIEW_NEWS;
    v.members = out_alloc(out, members * sizeof *v.members);
    v.latest = out_alloc(out, news * sizeof *v.latest);
    v.retired = out_alloc(out, news * sizeof *v.retired);
    Gossip__MemberView *each = out_alloc(out, members * sizeof *each);
    Gossip__News *latest = out_alloc(out, news * sizeof *latest);
    CHECK(v.members && v.latest && v.retired && each && latest);
    for (uint32_t id = 0; id < node->member_index_size && v.n_members < members; id++) {
        const struct member *member = member_find(node, id);
        if (!member)
            continue;
        fill_member_view(node, member, &each[v.n_members]);
        v.members[v.n_members] = &each[v.n_members];
        v.n_members++;
    }
    for (uint32_t i = node->n_rumors - news; i < node->n_rumors; i++) {
        const struct rumor *rumor = &node->rumors[(node->oldest_rumor + i) % node->n_rumors];
        latest[v.n_latest] = rumor_to_message(rumor);
        if (node->settings.manual && !rumor->hot)
            v.retired[v.n_retired++] = &latest[v.n_latest];
        latest[v.n_latest].text.len = 0;
        v.latest[v.n_latest] = &latest[v.n_latest];
        v.n_latest++;
    }
    out_view(out, &v.base);
}
